import { join } from "node:path";
import { LRUCache } from "lru-cache";
import { CodedError, entryLimit, type RepositoryName } from "../../base/index.ts";
import { findMisplacedScripts, PushHooks, type PushHooksDeps } from "../../hooks/index.ts";
import type { QuarantineRegistry } from "../quarantine-registry.ts";
import { DiskOutbox } from "./disk-outbox.ts";
import type { DiskRepository } from "./disk-repository.ts";
import type { StorageDirectory } from "./storage-directory.ts";

export interface StandaloneHooksDeps extends Omit<PushHooksDeps, "repositories"> {
  readonly storages: readonly StorageDirectory[];
  readonly find: (repository: RepositoryName) => Promise<DiskRepository>;
  readonly quarantines: QuarantineRegistry;
}

/** The hooks of bare repositories on the disk. Each repository can have its own in `custom_hooks`, as with Gitaly. */
export function standaloneHooks(deps: StandaloneHooksDeps): PushHooks {
  const { find, storages, quarantines, logger } = deps;
  const readRefs = async (repository: RepositoryName, signal: AbortSignal) => {
    try {
      return await (await find(repository)).read(signal);
    } catch (error) {
      if (!CodedError.is(error, "repository_not_found")) throw error;
      return undefined;
    }
  };
  const warned = new LRUCache<string, true>(entryLimit(10_000));
  const hooksDirs = async (repository: RepositoryName) => {
    const { gitDir } = await find(repository);
    const files = warned.has(gitDir) ? [] : await findMisplacedScripts(join(gitDir, "hooks"));
    if (files.length > 0) {
      warned.set(gitDir, true);
      logger.warn("a repository's hooks run only from its custom_hooks directory", { ...repository, files });
    }
    return [join(gitDir, "custom_hooks")];
  };
  return new PushHooks({
    ...deps,
    repositories: {
      node: "",
      showObjects: (repository, objectDir) => quarantines.register(repository, objectDir),
      outbox: new DiskOutbox({ storages, readRefs }),
      hooksDirs,
      withDirectories: (repository) => async (work) => await work({ gitDir: (await find(repository)).gitDir }),
    },
  });
}
