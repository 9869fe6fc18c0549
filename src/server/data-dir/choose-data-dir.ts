import { join } from "node:path";
import { CodedError, type Random } from "../../base/index.ts";
import { hasClusterId, hasServedExternalStore } from "../../cluster/index.ts";
import { type Config, isLoopback } from "../../config/index.ts";
import { type DataDirLock, lockDataDir } from "./data-dir-lock.ts";

const maxNodesPerHost = 1000;

/**
 * The data directory of a node with storages if none is configured. It holds only small files, is writable if the storage is, and two nodes
 * with the same storages do not start side by side by mistake.
 */
export function dataDirInStorage(storagePath: string): string {
  return join(storagePath, "+gitaly", "node");
}

interface DataDirOptions extends Pick<Config, "joinAddrs"> {
  readonly given: string | undefined;
  readonly defaultDir: string;
  /** Whether `object_storage.url` is set. */
  readonly hasStoreUrl: boolean;
}

/**
 * Locks the given directory. Without one, a node that founds a cluster locks the default directory, and a node that joins locks the
 * first free one of `<default>-2`, `<default>-3` and so on, so the nodes of one host may start in any order. The founder keeps its
 * directory when it is given join addresses later. Errors: `data_dir_in_use`.
 */
export function chooseDataDir(options: DataDirOptions, random: Random): DataDirLock {
  if (options.given !== undefined) return lockDataDir(options.given, random);
  if (options.joinAddrs.length === 0) return lockDataDir(options.defaultDir, random);
  for (let i = isFormerFounder(options) ? 1 : 2; i <= maxNodesPerHost; i++) {
    try {
      return lockDataDir(i === 1 ? options.defaultDir : `${options.defaultDir}-${i}`, random);
    } catch (error) {
      if (!CodedError.is(error, "data_dir_in_use")) throw error;
    }
  }
  throw new CodedError("data_dir_in_use", "too many nodes run on this host", { defaultDir: options.defaultDir });
}

/**
 * Whether the host's only node so far has used the default directory, and this one joins other hosts. A directory that has served its
 * embedded store is another cluster's, such as a first trial's. Without a store URL, a joiner would take any embedded store for its own.
 */
function isFormerFounder({ joinAddrs, hasStoreUrl, defaultDir }: DataDirOptions): boolean {
  const joinsOtherHosts = !joinAddrs.some(({ host }) => isLoopback(host));
  return joinsOtherHosts && hasStoreUrl && hasServedExternalStore(defaultDir) && !hasClusterId(`${defaultDir}-2`);
}
