import type { ByteString } from "../base/index.ts";
import type { StoreHealth } from "../objectstore/index.ts";
import type { ProtectionChange, RefStack } from "../refs/index.ts";
import type { FetchOptions } from "./artifacts/fetch-artifact.ts";
import type { CollectResult, SweepResult } from "./collect/collect-pool.ts";
import type { CollectRequest } from "./collect/pool-members.ts";
import type { LeasedGeneration } from "./commit/leased-reads.ts";
import type { PublishRequest, PublishResult } from "./commit/publish-request.ts";
import type { CommitGraphReplacement } from "./commit/replace-commit-graph.ts";
import type { PackReplacement } from "./commit/replace-packs.ts";
import type { ForkRequest } from "./lifecycle/fork.ts";
import type { HistoryEntry, HistoryRequest, UnreadableEntry } from "./lifecycle/history.ts";
import type { CreateOptions } from "./lifecycle/lifecycle.ts";
import type { RestoreRequest } from "./lifecycle/restore.ts";
import type { StorePurge } from "./purge/store-purge.ts";
import type { Artifact, Generation } from "./records/generation.ts";
import type { StoreRepair } from "./repair/store-repair.ts";

/** The refs of a generation. They can be read until this is disposed. */
export interface HeldRefTable extends Disposable {
  readonly refs: RefStack;
}

/**
 * The repositories of an object store. Every result is linearizable: it comes from a request that was sent after the call. All methods
 * reject with `store_unavailable` if the store does not respond, and with `failed_precondition` if a newer version wrote something that
 * this one cannot read or, for writes, preserve.
 */
export interface RepositoryStorage extends AsyncDisposable {
  readonly health: StoreHealth;

  /** The newest generation; undefined if there is none or if it is in state `deleted`. */
  newest(path: string, signal: AbortSignal): Promise<Generation | undefined>;

  /**
   * The newest generation without a request to the store, if this node's read lease proves it; else undefined. Only for a client's read and
   * a write's first base: everything else uses `newest`, which does not depend on clocks.
   */
  leased(path: string): LeasedGeneration | undefined;

  /** Like `leased`, for a write's first base. If this node is committing to the repository, it waits briefly for that record. */
  leasedToWrite(path: string, signal: AbortSignal): Promise<LeasedGeneration | undefined>;

  /**
   * The newest generation that this node knows, without a request to the store, and how long ago it was last confirmed as the newest, in
   * milliseconds. Undefined if the node knows none, or if it is in state `deleted`.
   */
  lastKnown(path: string): { readonly generation: Generation; readonly ageMs: number } | undefined;

  /**
   * An empty generation that is not stored, against which the content of a new repository can be checked. Its number is that of the path's
   * newest record. Errors: `repository_exists`, `store_refuses_writes`.
   */
  draft(path: string, options: CreateOptions, signal: AbortSignal): Promise<Generation>;

  /** Errors: `repository_exists`, `store_refuses_writes`, `outcome_unknown`. */
  create(path: string, options: CreateOptions, signal: AbortSignal): Promise<Generation>;

  /**
   * Points HEAD to a branch, which need not exist; from then on HEAD counts as chosen. `head` is a full ref name.
   * Errors: `repository_not_found`, `store_refuses_writes`, `outcome_unknown`.
   */
  setHead(path: string, head: ByteString, signal: AbortSignal): Promise<Generation>;

  /**
   * Points the symbolic ref `ref` at `target`, which need not exist; without a target, removes it. Errors: those of `planSymbolicRef`,
   * `repository_not_found`, `store_refuses_writes`, `outcome_unknown`.
   */
  setSymbolicRef(path: string, ref: ByteString, target: ByteString | undefined, signal: AbortSignal): Promise<Generation>;

  /** Changes the protected branches. Errors: those of `changedProtection`, `repository_not_found`, `store_refuses_writes`, `outcome_unknown`. */
  setProtection(path: string, change: ProtectionChange, signal: AbortSignal): Promise<Generation>;

  /** Changes when the repository expires; 0 means never. Errors: `repository_not_found`, `store_refuses_writes`, `outcome_unknown`. */
  setExpiry(path: string, expiresAtMs: number, signal: AbortSignal): Promise<Generation>;

  /**
   * Changes the operator's settings; omitted ones are unchanged. Errors: `repository_not_found`, `store_refuses_writes`, `outcome_unknown`.
   */
  changeSettings(path: string, settings: Partial<Generation["settings"]>, signal: AbortSignal): Promise<Generation>;

  /** Works even if the newest record is damaged. Errors: `repository_not_found`, `store_refuses_writes`, `outcome_unknown`. */
  remove(path: string, signal: AbortSignal, actor?: string): Promise<Generation>;

  /**
   * Removes the repository unless `check` throws. It runs again if a generation is written between its start and the removal. Errors: those
   * of `check` and `remove`.
   */
  removeIf(path: string, check: (signal: AbortSignal) => Promise<void>, signal: AbortSignal): Promise<Generation>;

  /**
   * Removes the repository if it has expired by the store's clock: a node whose clock is ahead must not remove anything early. Returns
   * undefined if it has not. Errors: those of `remove`.
   */
  removeExpired(path: string, signal: AbortSignal): Promise<Generation | undefined>;

  /**
   * Creates a repository that starts with the content of another one. Errors: `repository_exists`; `conflict` if the source replaced its packs
   * meanwhile: read it again and fork that; `limit_exceeded`, `store_refuses_writes`, `outcome_unknown`.
   */
  fork(request: ForkRequest, signal: AbortSignal): Promise<Generation>;

  /**
   * Restores the refs and HEAD of an earlier generation, in a new generation. Recreates the repository if it was removed. Errors:
   * `artifact_missing` if the earlier generation was collected; `store_refuses_writes`, `outcome_unknown`.
   */
  restore(request: RestoreRequest, signal: AbortSignal): Promise<Generation>;

  /** The generations of a path, newest first, also of removed repositories. Errors: `corrupt` if one of them is damaged or lost. */
  history(path: string, request: HistoryRequest, signal: AbortSignal): Promise<readonly HistoryEntry[]>;

  /** Like `history`, but lists damaged and lost generations instead of failing. */
  historyPastDamage(path: string, request: HistoryRequest, signal: AbortSignal): Promise<readonly (HistoryEntry | UnreadableEntry)[]>;

  /** Commits a push. Errors: `repository_not_found` (also if it was removed and created again during the push), `store_refuses_writes`. */
  publish(request: PublishRequest, signal: AbortSignal): Promise<PublishResult>;

  /** The merged ref table of a generation, in which each symbolic ref has the value of its target. */
  refTable(generation: Generation, signal: AbortSignal): Promise<HeldRefTable>;

  /**
   * Streams an artifact into a new file at `file` and checks its length and SHA-256. On any failure the file is removed,
   * unless it is `resumable`.
   * Errors: `artifact_missing`, `corrupt` (after retries), `store_unavailable`.
   */
  fetchArtifact(generation: Generation, artifact: Artifact, file: string, signal: AbortSignal, options?: FetchOptions): Promise<void>;

  /** The paths of all repositories that exist, in no order. */
  paths(signal: AbortSignal): AsyncIterable<string>;
}

/** Compaction, garbage collection, repair and purge. Any node may run them at any time, also concurrently. */
export interface StorageHousekeeping {
  readonly repair: StoreRepair;
  readonly purge: StorePurge;

  /**
   * Writes a generation in which new packs replace others. Undefined if a concurrent change conflicts; then plan again. Errors:
   * `repository_not_found`, `conflict`, `store_refuses_writes`, `outcome_unknown`.
   */
  replacePacks(replacement: PackReplacement, signal: AbortSignal): Promise<Generation | undefined>;

  /** Writes a generation with a new commit-graph. Returns and errors as `replacePacks`. */
  replaceCommitGraph(replacement: CommitGraphReplacement, signal: AbortSignal): Promise<Generation | undefined>;

  /** Merges ref tables if the repository has too many. Returns whether it did. Errors: those of `replacePacks`. */
  mergeRefTables(path: string, signal: AbortSignal): Promise<boolean>;

  /**
   * Gives a checksum to the live repositories of a pool whose newest record has none, once every node reads that format. Returns their
   * number. Errors: `store_refuses_writes`, `store_unavailable`, `outcome_unknown`.
   */
  addChecksums(poolId: string, signal: AbortSignal): Promise<number>;

  /** Those of a pool's artifacts that are younger than `ageMs`, by the store's clock. Errors: `store_unavailable`. */
  recentArtifacts(poolId: string, artifacts: readonly Artifact[], ageMs: number, signal: AbortSignal): Promise<readonly Artifact[]>;

  /** The ids of all pools, or those that start with `idPrefix`, in pages of up to 1,000. */
  pools(signal: AbortSignal, idPrefix?: string): AsyncIterable<readonly string[]>;

  /**
   * Deletes what no repository of a pool needs. `forceStop` does not wait between the epoch bumps that fence a running push's uploads, so such
   * a push may have to be retried. Errors: `store_refuses_writes`, `store_unavailable`, `failed_precondition`, `corrupt`.
   */
  collect(poolId: string, request: CollectRequest, signal: AbortSignal): Promise<CollectResult>;

  /** Like `collect` without `atOnce`, for a caller that has read the store's clock. */
  sweepPool(poolId: string, storeTime: () => number, signal: AbortSignal): Promise<SweepResult>;
}

/** The newest generation for a client's read: under this node's read lease if it can, else from the store. */
export async function newestForClient(
  storage: Pick<RepositoryStorage, "leased" | "newest">,
  path: string,
  signal: AbortSignal,
): Promise<Generation | undefined> {
  return storage.leased(path)?.generation ?? (await storage.newest(path, signal));
}
