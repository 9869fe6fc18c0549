import { createHash } from "node:crypto";
import { stat } from "node:fs/promises";
import { dirname, join } from "node:path";
import { type Clock, makeDir, type Random, type RepositoryName } from "../base/index.ts";
import { FilesystemStore, findObject, openFilesystemStore } from "../objectstore/index.ts";
import { RecordChain } from "../storage/index.ts";
import type { OpenLfsStore } from "./lfs-store.ts";

export interface StandaloneLfsStoresDeps {
  /** Returns the directory of a bare repository; undefined if there is none. */
  readonly locate: (name: RepositoryName, toWrite: boolean, signal: AbortSignal) => Promise<string | undefined>;
  readonly clock: Clock;
  readonly random: Random;
}

/**
 * The LFS stores of standalone bare repositories. The objects are in the repository itself, where git-lfs looks for them if it is given the
 * repository's path: in `lfs/objects/aa/bb/<oid>`.
 */
export function standaloneLfsStores(deps: StandaloneLfsStoresDeps): OpenLfsStore {
  return async (name, toWrite, signal) => {
    const directory = await deps.locate(name, toWrite, signal);
    if (directory === undefined) return undefined;
    const identity = await stat(directory);
    // Opening it for writes creates a directory for temporary files.
    const store = toWrite ? await openFilesystemStore({ directory }, deps) : new FilesystemStore({ directory }, identity, deps);
    const keyOf = (oid: string) => `lfs/objects/${oid.slice(0, 2)}/${oid.slice(2, 4)}/${oid}`;
    return {
      id: createHash("sha256").update(`${identity.ino} ${directory}`).digest("hex").slice(0, 32),
      store,
      locks: new RecordChain("lfs/gitaly-locks/", { ...deps, store }),
      direct: undefined,
      isEmpty: async (signal) => (await store.list({ prefix: "lfs/objects/", maxKeys: 1 }, signal)).objects.length === 0,
      find: (oid, signal) => findObject(store, keyOf(oid), signal),
      async put(oid, content, signal) {
        // The store would make directories that only the node's user can read, unlike the rest of the repository.
        await makeDir(dirname(join(directory, keyOf(oid))));
        await store.put(keyOf(oid), content, signal);
      },
    };
  };
}
