import type { ListedObject } from "../object-store.ts";
import { parseLargeFileKey } from "./large-file-keys.ts";

/** A life of a repository in the pool that exists or can still be restored. */
export interface PoolMember {
  readonly repoId: string;
  /** The lives that this one was forked from, directly or through other forks. */
  readonly ancestors: readonly string[];
}

/** The age at which an upload that no node has accepted is given up. Signed URLs expire long before. */
const maxUploadAgeMs = 7 * 24 * 3_600_000;

/**
 * Returns the objects that none of `members` needs, out of those below `largeFilesPrefix`. List the objects first, and the members
 * after that, completely.
 *
 * A large file is needed until its life and all that descend from it are gone. What is unneeded once stays so: a fork starts only from a
 * life that still exists. So they may be deleted at any later time. An upload counts as abandoned by the clock alone, because its loss
 * costs no more than a repetition.
 */
export function unneededLargeFiles(objects: readonly ListedObject[], members: readonly PoolMember[], nowMs: number): ListedObject[] {
  const own = new Set(members.map(({ repoId }) => repoId));
  const inherited = new Set(members.flatMap(({ ancestors }) => ancestors));
  const isNeeded = ({ key, lastModifiedMs }: ListedObject) => {
    const parts = parseLargeFileKey(key);
    switch (parts?.kind) {
      case "file":
        return own.has(parts.repoId) || inherited.has(parts.repoId);
      case "lock":
        return own.has(parts.repoId);
      case "upload":
        return own.has(parts.repoId) && nowMs - lastModifiedMs < maxUploadAgeMs;
      default:
        return true;
    }
  };
  return objects.filter((object) => !isNeeded(object));
}
