import type { ListedObject } from "../../objectstore/index.ts";
import { parseLfsKey } from "./lfs-keys.ts";

/** An incarnation of a repository in the pool that exists or can still be restored. */
export interface PoolMember {
  readonly repoId: string;
  /** The incarnations that this one was forked from, directly or through other forks. */
  readonly ancestors: readonly string[];
}

/** The age at which an upload that no node has accepted is abandoned. Signed URLs expire long before. */
const maxUploadAgeMs = 7 * 24 * 3_600_000;

/**
 * Returns the objects below `lfsPrefix` that none of `members` needs. List the objects first, and then all members.
 *
 * An LFS object is needed until its incarnation and all descendants are gone. Once unneeded, it stays so, since a fork starts only from an
 * incarnation that still exists; so it may be deleted at any later time. An upload counts as abandoned by age alone, because losing it only
 * costs a retry.
 */
export function unneededLfsObjects(objects: readonly ListedObject[], members: readonly PoolMember[], nowMs: number): ListedObject[] {
  const own = new Set(members.map(({ repoId }) => repoId));
  const inherited = new Set(members.flatMap(({ ancestors }) => ancestors));
  const isNeeded = ({ key, lastModifiedMs }: ListedObject) => {
    const parts = parseLfsKey(key);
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
