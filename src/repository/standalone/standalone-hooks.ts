import { join } from "node:path";
import { type Clock, CodedError, type Random, type RepositoryName } from "../../base/index.ts";
import { type Hooks, PushHooks } from "../../hooks/index.ts";
import type { Logger } from "../../observability/index.ts";
import type { QuarantineRegistry } from "../quarantine-registry.ts";
import { DiskOutbox } from "./disk-outbox.ts";
import type { DiskRepository } from "./disk-repository.ts";
import type { StorageDirectory } from "./storage-directory.ts";

export interface StandaloneHooksDeps {
  readonly hooks: Hooks;
  readonly storages: readonly StorageDirectory[];
  readonly find: (repository: RepositoryName) => Promise<DiskRepository>;
  readonly quarantines: QuarantineRegistry;
  readonly clock: Clock;
  readonly random: Random;
  readonly logger: Logger;
}

/** The hooks of bare repositories on the disk. Each repository can have its own in `custom_hooks`, as with Gitaly. */
export function standaloneHooks(deps: StandaloneHooksDeps): PushHooks {
  const { find, storages, quarantines } = deps;
  const readRefs = async (repository: RepositoryName, signal: AbortSignal) => {
    try {
      return await (await find(repository)).read(signal);
    } catch (error) {
      if (!CodedError.is(error, "repository_not_found")) throw error;
      return undefined;
    }
  };
  return new PushHooks({
    ...deps,
    repositories: {
      node: "",
      showObjects: (repository, objectDir) => quarantines.register(repository, objectDir),
      outbox: new DiskOutbox({ storages, readRefs }),
      hooksDirs: async (repository) => [join((await find(repository)).gitDir, "custom_hooks")],
      withDirectories: (repository) => async (work) => await work({ gitDir: (await find(repository)).gitDir }),
    },
  });
}
