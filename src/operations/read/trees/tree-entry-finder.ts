import { LRUCache } from "lru-cache";
import type { ByteString } from "../../../base/index.ts";
import { findTreeEntry, type GitObject, type TreeEntry } from "../../../git/index.ts";
import type { RepositoryVersion } from "../../../repository/index.ts";

const maxCacheBytes = 8 * 1024 * 1024;

/** Looks up tree entries by revision and path. Caches trees, because requests often ask for many files of one directory. */
export class TreeEntryFinder {
  readonly #version: Pick<RepositoryVersion, "readObject">;
  readonly #directories = new LRUCache<string, GitObject>({ maxSize: maxCacheBytes, sizeCalculation: ({ sizeBytes }) => sizeBytes + 200 });

  constructor(version: Pick<RepositoryVersion, "readObject">) {
    this.#version = version;
  }

  /** Undefined if there is no such revision or path. `path` has no slash at its ends. Errors: those of `RepositoryVersion.readObject`. */
  async find(revision: ByteString, path: ByteString, signal: AbortSignal): Promise<TreeEntry | undefined> {
    const slash = path.lastIndexOf("/");
    const name = path.slice(slash + 1);
    if (slash === 0 || name === "" || path.includes("//")) return undefined;
    const directory = path.slice(0, Math.max(0, slash));
    const key = `${revision}:${directory}`;
    const tree = this.#directories.get(key) ?? (await this.#version.readObject(revision, { as: "tree", path: directory }, signal));
    if (tree?.type !== "tree") return undefined;
    this.#directories.set(key, tree);
    return findTreeEntry(tree.content, tree.oid.length, name);
  }
}
