import type { RepositoryName } from "../../base/index.ts";
import type { DiskRepository } from "./disk-repository.ts";
import type { StorageDirectory } from "./storage-directory.ts";

export interface FoundRepository {
  readonly storage: StorageDirectory;
  readonly repository: DiskRepository;
}

/** Access to the files of bare repositories, other than their refs. */
export interface DiskAccess {
  /** Errors: `repository_not_found`. */
  find(name: RepositoryName, signal: AbortSignal): Promise<FoundRepository>;
  /** Runs `work` while no repack or other such change of the repository runs. Errors: `repository_not_found`, `store_refuses_writes`. */
  change(name: RepositoryName, work: (found: FoundRepository) => Promise<void>, signal: AbortSignal): Promise<void>;
}
