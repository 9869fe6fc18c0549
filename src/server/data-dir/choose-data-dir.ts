import { join } from "node:path";
import { CodedError, type Random } from "../../base/index.ts";
import { type DataDirLock, lockDataDir } from "./data-dir-lock.ts";

const maxNodesPerHost = 1000;

/**
 * The data directory of a node with storages if none is configured. It holds only small files, is writable if the storage is, and two nodes
 * with the same storages do not start side by side by mistake.
 */
export function dataDirInStorage(storagePath: string): string {
  return join(storagePath, "+gitaly", "node");
}

/**
 * Locks the given directory. Without one, a node that founds a cluster locks the default directory, and a node that joins locks the
 * first free one of `<default>-2`, `<default>-3` and so on. A joiner never takes the default directory itself, so the nodes of one host
 * may start in any order. Errors: `data_dir_in_use`.
 */
export function chooseDataDir(options: { given: string | undefined; joins: boolean; defaultDir: string }, random: Random): DataDirLock {
  if (options.given !== undefined) return lockDataDir(options.given, random);
  if (!options.joins) return lockDataDir(options.defaultDir, random);
  for (let i = 2; i <= maxNodesPerHost; i++) {
    try {
      return lockDataDir(`${options.defaultDir}-${i}`, random);
    } catch (error) {
      if (!CodedError.is(error, "data_dir_in_use")) throw error;
    }
  }
  throw new CodedError("data_dir_in_use", "too many nodes run on this host", { defaultDir: options.defaultDir });
}
