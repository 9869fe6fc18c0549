import type { BackupReader, ByteString, Caller, Placement, RepositoryName } from "../base/index.ts";
import type { RestorePlan } from "../storage/index.ts";
import type { RepositoryVersion } from "./repository-version.ts";

/** A ref that a change moved. Undefined ids mean that the ref did not exist. */
interface MovedRef {
  readonly name: ByteString;
  readonly oldOid: string | undefined;
  readonly newOid: string | undefined;
}

/** One generation of a repository, as its history shows it. */
export interface RepositoryChange {
  readonly generation: number;
  /** The id of the repository that had the name then. Undefined if the record is damaged or lost. */
  readonly repoId: string | undefined;
  /** For example "push", "create" or "compact"; "" if an older version wrote it; "damaged" if its record is damaged or lost. */
  readonly kind: string;
  /** The user who requested it, as far as the node knew. */
  readonly actor: string;
  readonly node: string;
  readonly writtenAtMs: number;
  /** At most 100. Undefined if the refs of that time were collected, so that the generation cannot be restored either. */
  readonly refs: readonly MovedRef[] | undefined;
  /** Whether a ref that is not listed may have been moved or deleted. */
  readonly omitsLosses?: boolean | undefined;
  /** The generation to restore for an undo. Undefined if the repository begins with this change, or if another may have its name now. */
  readonly previous?: number | undefined;
}

/** What to restore, and how. */
export interface RestoreChoice {
  readonly generation: number;
  /** The only refs to restore, by full or short names. Default: all refs and HEAD. */
  readonly names?: readonly ByteString[] | undefined;
  readonly isDryRun?: boolean;
  /** The digest of a dry run's plan. The restore then changes exactly that, or nothing. */
  readonly confirmed?: string | undefined;
}

export interface RestoreResult {
  /** The new generation; 0 after a dry run. */
  readonly generation: number;
  readonly plan: RestorePlan & { readonly addsHooks: boolean };
}

/** What to restore from a backup, and how. */
export interface BackupChoice extends Omit<RestoreChoice, "generation"> {
  readonly backup: BackupReader;
  /** The repository's path in the backup. */
  readonly sourcePath: string;
  /** Default: the backup's last one before any removal. */
  readonly generation: number | undefined;
  /** Whether to restore from a backup that may have what a purge has erased since. */
  readonly includesPurged: boolean;
}

export interface BackupRestoreResult extends RestoreResult {
  /** The backup's generation. */
  readonly restored: { readonly n: number; readonly writtenAtMs: number };
}

/** What to change about where a repository is served. */
export interface PlacementChange {
  /** 0 means the cluster's default. */
  readonly replicas?: number;
  readonly zone?: Pick<Placement, "zone" | "pinned">;
}

export interface CheckRequest {
  /** Whether to read each stored file of the newest generation in full. */
  readonly content: boolean;
  /** Whether to repair the store from the copies of all nodes. Implies `content`. */
  readonly repair: boolean;
  /** From where a repair takes what no node has. */
  readonly backup?: BackupReader;
}

/** What a check found. */
export interface CheckResult {
  /** One human-readable line each. Empty if the repository is intact. */
  readonly problems: readonly string[];
  /** What was repaired in the store, one line each. */
  readonly repairs: readonly string[];
  /** Damaged files of this node that were removed. They are fetched again. */
  readonly repairedFiles: number;
  readonly generations: number;
  readonly artifacts: number;
}

/** The request that the node running a check sends to each node. */
export interface CopiesRequest {
  /** The names of artifacts of the newest generation that are lost or damaged in the store. */
  readonly artifacts: readonly string[];
  readonly repair: boolean;
}

export interface CopiesResult extends Pick<CheckResult, "problems" | "repairs"> {
  /** Those of the request of which the node has an intact copy. */
  readonly artifacts: readonly string[];
}

export interface GarbageResult {
  readonly deletedFiles: number;
  readonly deletedBytes: number;
  /** Files that may still become part of a push, or that belong to a recent generation. */
  readonly heldBackFiles: number;
  /** Files that stay because nothing shows whether their repository exists or was removed. */
  readonly unaccountedFiles: number;
}

/** The objects to erase, by their full ids. */
export interface PurgeRequest {
  readonly objects: readonly string[];
  readonly lfsObjects: readonly string[];
}

/** A purge is complete if it has neither holders nor problems. */
export interface PurgeResult {
  readonly deletedFiles: number;
  /** The objects that the store did not have. */
  readonly notFound: readonly string[];
  /** The paths of related repositories that still have one of the objects. */
  readonly holders: readonly string[];
  /** One line for each cache or file that may still hold a copy. */
  readonly problems: readonly string[];
  /** The feature of the bucket that keeps the deleted files recoverable, if one was found. */
  readonly keptBy?: string | undefined;
}

/** What the object store adds to a repository: its earlier generations. */
export interface Generations {
  /** In pages, the paths of the repositories in the store that are live or whose newest record cannot be read. */
  storedPaths(signal: AbortSignal): AsyncIterable<readonly string[]>;

  /** The id of the repository that has the name now; undefined if there is none. */
  idOf(name: RepositoryName, signal: AbortSignal): Promise<string | undefined>;

  /** The changes of a repository, newest first, also of a removed one. Errors: `repository_not_found`. */
  history(name: RepositoryName, from: number | undefined, limit: number, signal: AbortSignal): Promise<readonly RepositoryChange[]>;

  /** An earlier version. Reading its objects may download them, and fails if they were collected. Errors: those of `restore`. */
  open(name: RepositoryName, generation: number, signal: AbortSignal): Promise<RepositoryVersion>;

  /**
   * Gives the repository the refs of an earlier generation, in a new one. Recreates the repository if it was removed. Errors:
   * `repository_not_found`; `not_found` if there is no such generation or ref, or if it is no longer retained; `failed_precondition` if
   * another repository has replaced it that cannot hold its content, or if the other refs cannot stay; `conflict` if the confirmed plan is
   * outdated.
   */
  restore(name: RepositoryName, choice: RestoreChoice, signal: AbortSignal, caller?: Caller): Promise<RestoreResult>;

  /**
   * Like `restore`, from a generation in a backup, whose packs, LFS objects and hooks it copies. Errors: also `repository_exists` if the
   * name differs from the backup's and is taken; `failed_precondition` if the backup predates a purge; `corrupt` if it is damaged.
   */
  restoreFromBackup(name: RepositoryName, choice: BackupChoice, signal: AbortSignal, caller?: Caller): Promise<BackupRestoreResult>;

  /**
   * Checks the chain of generations, what the store has of the newest one, this node's copy, and every object and reference. Errors:
   * `repository_not_found`, `store_refuses_writes`.
   */
  check(name: RepositoryName, options: CheckRequest, signal: AbortSignal, caller?: Caller): Promise<CheckResult>;

  /**
   * This node's part of any node's `check`. Compares the newest record that it knows with the store, and stops evicting its copies of the
   * request's artifacts. With `repair`, uploads the record and the copies.
   */
  checkCopies(name: RepositoryName, request: CopiesRequest, signal: AbortSignal): Promise<CopiesResult>;

  /**
   * Deletes what neither the repository nor its forks need. With `forceStop`, a push that is running may have to be repeated. Errors:
   * `repository_not_found`, `store_refuses_writes`.
   */
  collect(name: RepositoryName, options: { readonly atOnce: boolean }, signal: AbortSignal, caller?: Caller): Promise<GarbageResult>;

  /**
   * Prunes without a grace period, deletes the files of all earlier generations and the LFS objects, and purges every node's cache. Works on a
   * removed repository too. Errors: `repository_not_found`; `failed_precondition` if a ref reaches one of the objects; `conflict`, `corrupt`.
   */
  purge(name: RepositoryName, request: PurgeRequest, signal: AbortSignal, caller?: Caller): Promise<PurgeResult>;

  /** Removes this node's copies of what the store no longer has of a repository and its forks. Errors: `conflict` if some stay in use. */
  purgeCache(relativePath: string, signal: AbortSignal): Promise<void>;

  /** Changes when the repository is removed; 0 means never. Errors: `repository_not_found`, `store_refuses_writes`. */
  setExpiry(name: RepositoryName, expiresAtMs: number, signal: AbortSignal, caller?: Caller): Promise<void>;

  /** Changes which nodes serve the repository. What is absent stays. Errors: `repository_not_found`, `store_refuses_writes`. */
  setPlacement(name: RepositoryName, change: PlacementChange, signal: AbortSignal, caller?: Caller): Promise<void>;
}
