import {
  type BackupReader,
  type ByteString,
  type Clock,
  CodedError,
  checkRelativePath,
  linkSignals,
  type Random,
  Semaphore,
  sharedAbortController,
} from "../base/index.ts";
import type { ObjectStore, StoreHealth } from "../objectstore/index.ts";
import { listPages, readStoreTime, type SelfTestOptions, selfTestStore } from "../objectstore/index.ts";
import type { Logger, Metrics } from "../observability/index.ts";
import type { ProtectionChange, RefStack } from "../refs/index.ts";
import type { MonitorDeps } from "../tasks/index.ts";
import { type FetchOptions, fetchArtifactFile } from "./artifacts/fetch-artifact.ts";
import type { RefTableFiles } from "./artifacts/ref-table-files.ts";
import { RefTables } from "./artifacts/ref-tables.ts";
import type { Backup, BackupDeps } from "./backup/backup.ts";
import type { ChangeTracker } from "./changes/change-tracker.ts";
import { addChecksums } from "./collect/add-checksums.ts";
import type { CollectOptions, CollectResult, SweepResult } from "./collect/collect-pool.ts";
import type { CollectRequest } from "./collect/pool-members.ts";
import { recentArtifacts, StoreCollector } from "./collect/store-collector.ts";
import { type ChangeDeps, changeRepository } from "./commit/change-repository.ts";
import { storageMetrics } from "./commit/group-commit.ts";
import { type LeasedGeneration, LeasedReads } from "./commit/leased-reads.ts";
import { mergeStoredRefTables } from "./commit/merge-ref-tables.ts";
import type { PublishRequest, PublishResult } from "./commit/publish-request.ts";
import { Publisher, type PublisherOptions } from "./commit/publisher.ts";
import { type CommitGraphReplacement, replaceCommitGraph } from "./commit/replace-commit-graph.ts";
import { type PackReplacement, replacePacks } from "./commit/replace-packs.ts";
import { openBackup } from "./copy/open-backup.ts";
import { ReadLeases } from "./leases/read-leases.ts";
import { changeSymbolicRef } from "./lifecycle/change-symbolic-ref.ts";
import { type ForkRequest, forkRepository } from "./lifecycle/fork.ts";
import { type HistoryEntry, type HistoryRequest, readHistory, readHistoryPastDamage, type UnreadableEntry } from "./lifecycle/history.ts";
import type { CreateOptions } from "./lifecycle/lifecycle.ts";
import {
  createRepository,
  draftRepository,
  expiryChange,
  headChange,
  protectionChange,
  removeRepository,
  type SimpleChange,
  settingsChange,
} from "./lifecycle/lifecycle.ts";
import { removePastDamage } from "./lifecycle/remove-past-damage.ts";
import { changesRules, repeatRecord } from "./lifecycle/repeat-record.ts";
import { type Restored, type RestoreRequest, restoreRepository } from "./lifecycle/restore.ts";
import { previewRestore, type RestorePlan, type RestoreTarget } from "./lifecycle/restore-plan.ts";
import type { StorePurge } from "./purge/store-purge.ts";
import { createStorePurge } from "./purge/store-purge.ts";
import type { LostRecordsDeps } from "./records/damage-error.ts";
import { ifDamaged } from "./records/damage-error.ts";
import { type FormatPin, formatOf, newestRecordFormat } from "./records/formats.ts";
import type { Artifact, Generation } from "./records/generation.ts";
import { encodeGeneration } from "./records/generation-codec.ts";
import { GenerationReader, type GenerationReaderDeps, type GenerationReaderOptions } from "./records/generation-reader.ts";
import { poolsPrefix } from "./records/keys.ts";
import type { RecordEncoder, SlotDeps } from "./records/slot.ts";
import { generationAt } from "./records/stored-slot.ts";
import { createStoreRepair, type StoreRepair } from "./repair/store-repair.ts";
import { listPaths } from "./scan/repository-scan.ts";

/** Limits and timeouts of a repository storage. */
export interface RepositoryStorageOptions
  extends PublisherOptions,
    SelfTestOptions,
    GenerationReaderOptions,
    Omit<CollectOptions, "purgedPath"> {
  /** Memory for ref tables, in bytes. Default 268,435,456. */
  readonly refTableCacheBytes: number;
  /** The newest record format to write, even if every node reads a newer one. It does not limit reads. */
  readonly maxRecordFormat?: number | undefined;
}

/** The default of every option but the node's name. */
const defaultRepositoryStorageOptions: Omit<RepositoryStorageOptions, "writer"> = {
  commitTimeoutMs: 60_000,
  poisonTimeoutMs: 10_000,
  inlineRefTableBytes: 16 * 1024,
  maxGroupSize: 64,
  maxQueuedPushes: 1000,
  maxUpdates: 100_000,
  selfTestTimeoutMs: 60_000,
  knownGenerations: 10_000,
  knownGenerationsBytes: 256 * 1024 * 1024,
  refTableCacheBytes: 256 * 1024 * 1024,
  keepMs: 24 * 60 * 60_000,
  pendingMs: 60 * 60_000,
  epochMs: 24 * 60 * 60_000,
};

export interface RepositoryStorageDeps
  extends Pick<GenerationReaderDeps, "gathered">,
    Pick<SlotDeps, "onWritten">,
    LostRecordsDeps,
    MonitorDeps {
  /** Owned by the caller, who disposes it after the storage. */
  readonly store: ObjectStore;
  readonly clock: Clock;
  readonly random: Random;
  readonly logger: Logger;
  readonly metrics: Metrics;
  /**
   * The newest record format that every live node reads. Called for each record that is written. Leave it out if no other version
   * shares the store.
   */
  readonly sharedRecordFormat?: () => number;
  /** The lowest pin of the cluster's members. It applies like `maxRecordFormat`. */
  readonly clusterPin?: () => FormatPin | undefined;
  /** Whether reads may cause lease records now. Default: always. */
  readonly allowsLeaseRecords?: () => boolean;
  /** Owned by the caller. Default: the storage takes no lease, and revokes those that records name. */
  readonly leases?: ReadLeases;
  /** Owned by the caller, who also passes a `trackedStore`. Default: writes leave no change marks. */
  readonly changes?: ChangeTracker;
}

/** The refs of a generation. They can be read until this is disposed. */
export interface HeldRefTable extends Disposable {
  readonly refs: RefStack;
}

/** The public members of the storage, which a test double can have too. */
export type RepositoryStorage = Pick<StoreRepositoryStorage, keyof StoreRepositoryStorage>;

/** Creates a repository storage on an object store. */
export function createRepositoryStorage(
  options: Partial<RepositoryStorageOptions> & { readonly writer: string },
  deps: RepositoryStorageDeps,
): RepositoryStorage {
  return new StoreRepositoryStorage({ ...defaultRepositoryStorageOptions, ...options }, deps);
}

/** With the cache's 16 downloads, this leaves half of the store's 64 concurrent requests to small ones. */
const maxExtraConnections = 16;

/**
 * The repositories of an object store. Every result is linearizable: it comes from a request that was sent after the call. All methods
 * reject with `store_unavailable` if the store does not respond, and with `failed_precondition` if a newer version wrote something that
 * this one cannot read or, for writes, preserve.
 *
 * It writes only after `selfTest` has proven the store. Any node may run compaction, garbage collection, repair and purge at any time, also
 * concurrently.
 */
class StoreRepositoryStorage implements AsyncDisposable {
  readonly repair: StoreRepair;
  readonly purge: StorePurge;
  readonly #options: RepositoryStorageOptions;
  readonly #deps: RepositoryStorageDeps & ChangeDeps;
  readonly #reader: GenerationReader;
  readonly #refTables: RefTables;
  readonly #publisher: Publisher;
  readonly #leasedReads: LeasedReads;
  /** The newest format that every node reads and the operator allows. */
  readonly #writableFormat: () => number;
  readonly #closing = sharedAbortController();
  readonly #collector: StoreCollector;
  readonly #extraConnections = new Semaphore(maxExtraConnections);
  #health: StoreHealth = { state: "unproven", message: "the object store has not been tried yet", code: "store_unavailable" };

  constructor(options: RepositoryStorageOptions, deps: RepositoryStorageDeps) {
    this.#options = options;
    this.#reader = new GenerationReader(options, deps);
    const { recordFormat = newestRecordFormat } = options;
    const shared = deps.sharedRecordFormat ?? (() => recordFormat);
    const ownPin = { node: options.writer, format: options.maxRecordFormat ?? newestRecordFormat };
    const pin = () => {
      const lowest = deps.clusterPin?.();
      return lowest && lowest.format < ownPin.format ? lowest : ownPin;
    };
    this.#writableFormat = () => Math.min(recordFormat, shared(), pin().format);
    const closing = this.#closing.signal;
    const leases = deps.leases ?? withoutOwnLease(deps, closing);
    const noteRecord = (generation: Generation) => {
      if (generation.sameAs === undefined) deps.changes?.noteRepository(generation);
    };
    const encode: RecordEncoder = (draft) => {
      const holders = this.#writableFormat() >= formatOf.leases ? leases.holdersOf(draft) : [];
      const encoded = encodeGeneration({ ...draft, holders }, Math.min(recordFormat, shared()), pin());
      noteRecord(encoded.generation);
      return { ...encoded, baseHolders: draft.holders };
    };
    const onWritten: SlotDeps["onWritten"] = (generation, previous) => {
      noteRecord(generation);
      deps.onWritten?.(generation, previous);
    };
    this.#refTables = new RefTables(options, deps);
    this.#deps = { ...deps, reader: this.#reader, leases, encode, onWritten, refTables: this.#refTables };
    const mayWrite = () =>
      this.#health.state === "proven" && this.#writableFormat() >= formatOf.leases && deps.allowsLeaseRecords?.() !== false;
    this.#leasedReads = new LeasedReads(options, { ...this.#deps, mayWrite, closing });
    this.repair = createStoreRepair(options, { ...this.#deps, checkWritable: () => this.#checkWritable() });
    this.#collector = new StoreCollector(options, this.#deps);
    this.purge = createStorePurge(options, this.#deps);
    this.#publisher = new Publisher(options, { ...this.#deps, metrics: storageMetrics(deps.metrics) });
  }

  get health(): StoreHealth {
    const { lastError } = this.#deps.store;
    return lastError ? { ...this.#health, lastError } : this.#health;
  }

  setHealth(health: StoreHealth): void {
    this.#health = health;
  }

  /** Tests the store once and records the result as the storage's health. */
  async selfTest(signal: AbortSignal): Promise<StoreHealth> {
    this.#health = await selfTestStore(this.#deps, this.#options, signal);
    return this.#health;
  }

  /** The newest generation; undefined if there is none or if it is in state `deleted`. */
  async newest(path: string, signal: AbortSignal): Promise<Generation | undefined> {
    checkRelativePath(path);
    const newest = await this.#leasedReads.lookUp(path, signal);
    return newest?.state === "live" ? newest : undefined;
  }

  /**
   * The newest generation without a request to the store, if this node's read lease proves it; else undefined. Only for a client's read and
   * a write's first base: everything else uses `newest`, which does not depend on clocks.
   */
  leased(path: string): LeasedGeneration | undefined {
    return this.#leasedReads.read(path);
  }

  /** Like `leased`, for a write's first base. If this node is committing to the repository, it waits briefly for that record. */
  leasedToWrite(path: string, signal: AbortSignal): Promise<LeasedGeneration | undefined> {
    return this.#leasedReads.readToWrite(path, signal);
  }

  /**
   * The newest generation that this node knows, without a request to the store, and how long ago it was last confirmed as the newest, in
   * milliseconds. Undefined if the node knows none, or if it is in state `deleted`.
   */
  lastKnown(path: string): { readonly generation: Generation; readonly ageMs: number } | undefined {
    const generation = this.#reader.known(path);
    const ageMs = this.#reader.ageMs(path);
    return generation?.state === "live" && ageMs !== undefined ? { generation, ageMs } : undefined;
  }

  /**
   * An empty generation that is not stored, against which the content of a new repository can be checked. Its number is that of the path's
   * newest record. Errors: `repository_exists`, `store_refuses_writes`.
   */
  draft(path: string, options: CreateOptions, signal: AbortSignal): Promise<Generation> {
    return this.#write(path, signal, (linked) => draftRepository(path, options, this.#options, this.#deps, linked));
  }

  /** Errors: `repository_exists`, `store_refuses_writes`, `outcome_unknown`. */
  create(path: string, options: CreateOptions, signal: AbortSignal): Promise<Generation> {
    return this.#write(path, signal, (linked) => createRepository(path, options, this.#options, this.#deps, linked));
  }

  /**
   * Points HEAD to a branch, which need not exist; from then on HEAD counts as chosen. `head` is a full ref name.
   * Errors: `repository_not_found`, `store_refuses_writes`, `outcome_unknown`.
   */
  setHead(path: string, head: ByteString, signal: AbortSignal): Promise<Generation> {
    return this.#change(path, () => headChange(path, head), signal);
  }

  /**
   * Points the symbolic ref `ref` at `target`, which need not exist; without a target, removes it. Errors: those of `planSymbolicRef`,
   * `repository_not_found`, `store_refuses_writes`, `outcome_unknown`.
   */
  setSymbolicRef(path: string, ref: ByteString, target: ByteString | undefined, signal: AbortSignal): Promise<Generation> {
    return this.#write(path, signal, (linked) => changeSymbolicRef(path, { ref, target }, this.#options, this.#deps, linked));
  }

  /** Changes the protected branches. Errors: those of `changedProtection`, `repository_not_found`, `store_refuses_writes`, `outcome_unknown`. */
  setProtection(path: string, change: ProtectionChange, signal: AbortSignal): Promise<Generation> {
    return this.#changeRules(path, protectionChange(change), signal);
  }

  /** Changes when the repository expires; 0 means never. Errors: `repository_not_found`, `store_refuses_writes`, `outcome_unknown`. */
  setExpiry(path: string, expiresAtMs: number, signal: AbortSignal): Promise<Generation> {
    return this.#change(path, () => expiryChange(expiresAtMs), signal);
  }

  /**
   * Changes the operator's settings; omitted ones are unchanged. Errors: `repository_not_found`, `store_refuses_writes`, `outcome_unknown`.
   */
  changeSettings(path: string, settings: Partial<Generation["settings"]>, signal: AbortSignal): Promise<Generation> {
    return this.#changeRules(path, settingsChange(settings), signal);
  }

  /** Works even if the newest record is damaged. Errors: `repository_not_found`, `store_refuses_writes`, `outcome_unknown`. */
  async remove(path: string, signal: AbortSignal, actor = ""): Promise<Generation> {
    return await this.#write(path, signal, async (linked) => {
      const remove = async () => (await removeRepository(path, { actor }, this.#options, this.#deps, linked)).generation;
      const removed = await remove().catch(ifDamaged(undefined));
      return removed ?? (await removePastDamage(path, actor, this.#options, this.#deps, linked)) ?? (await remove());
    });
  }

  /**
   * Removes the repository unless `check` throws. It runs again if a generation is written between its start and the removal. Errors: those
   * of `check` and `remove`.
   */
  async removeIf(path: string, check: (signal: AbortSignal) => Promise<void>, signal: AbortSignal): Promise<Generation> {
    return (await this.#write(path, signal, (linked) => removeRepository(path, { check }, this.#options, this.#deps, linked))).generation;
  }

  /**
   * Removes the repository if it has expired by the store's clock: a node whose clock is ahead must not remove anything early. Returns
   * undefined if it has not. Errors: those of `remove`.
   */
  async removeExpired(path: string, signal: AbortSignal): Promise<Generation | undefined> {
    const remove = async (linked: AbortSignal) => {
      const storeTime = await readStoreTime(this.#deps, linked);
      return await removeRepository(path, { expiredAtMs: storeTime() }, this.#options, this.#deps, linked);
    };
    const { generation, written } = await this.#write(path, signal, remove);
    return written ? generation : undefined;
  }

  /**
   * Creates a repository that starts with the content of another one. Errors: `repository_exists`; `conflict` if the source replaced its packs
   * meanwhile: read it again and fork that; `limit_exceeded`, `store_refuses_writes`, `outcome_unknown`.
   */
  fork(request: ForkRequest, signal: AbortSignal): Promise<Generation> {
    return this.#write(request.path, signal, (linked) => forkRepository(request, this.#options, this.#deps, linked));
  }

  /**
   * Restores the refs and HEAD of an earlier generation, or some refs, in a new generation. Recreates the repository if it was removed.
   * Errors: those of `restoreRepository`; `store_refuses_writes`, `outcome_unknown`.
   */
  restore(request: RestoreRequest, signal: AbortSignal): Promise<Restored> {
    return this.#write(request.path, signal, async (linked) => {
      const restored = await restoreRepository(request, this.#options, this.#deps, linked);
      if (restored.plan.addedProtection.length > 0) await this.#repeat(restored.generation, linked);
      return restored;
    });
  }

  /** What `restore` would change now. Errors: those of `restore`. */
  async previewRestore(target: RestoreTarget, signal: AbortSignal): Promise<RestorePlan> {
    checkRelativePath(target.path);
    return await previewRestore(target, this.#deps, signal);
  }

  /** Opens a backup for restores and repairs. `scratch` holds its large objects on their way to the store. */
  openBackup(reader: BackupReader, scratch: BackupDeps["scratch"], signal: AbortSignal): Promise<Backup> {
    this.#checkWritable();
    return openBackup(reader, { ...this.#deps, scratch }, signal);
  }

  /** The generations of a path, newest first, also of removed repositories. Errors: `corrupt` if one of them is damaged or lost. */
  async history(path: string, request: HistoryRequest, signal: AbortSignal): Promise<readonly HistoryEntry[]> {
    checkRelativePath(path);
    return await readHistory(path, request, this.#deps, signal);
  }

  /** Generation `n` of a path, without reading its refs; undefined if it is not written yet. */
  generationAt(path: string, n: number, signal: AbortSignal): Promise<Generation | "unreadable" | undefined> {
    return generationAt(path, n, this.#deps, signal);
  }

  /** Like `history`, but lists damaged and lost generations instead of failing. */
  async historyPastDamage(
    path: string,
    request: HistoryRequest,
    signal: AbortSignal,
  ): Promise<readonly (HistoryEntry | UnreadableEntry)[]> {
    checkRelativePath(path);
    return await readHistoryPastDamage(path, request, this.#deps, signal);
  }

  /**
   * Writes a generation in which new packs replace others. Undefined if a concurrent change conflicts; then plan again. Errors:
   * `repository_not_found`, `conflict`, `store_refuses_writes`, `outcome_unknown`.
   */
  replacePacks(replacement: PackReplacement, signal: AbortSignal): Promise<Generation | undefined> {
    return this.#write(replacement.base.path, signal, (linked) => replacePacks(replacement, this.#options, this.#deps, linked));
  }

  /** Writes a generation with a new commit-graph. Returns and errors as `replacePacks`. */
  replaceCommitGraph(replacement: CommitGraphReplacement, signal: AbortSignal): Promise<Generation | undefined> {
    return this.#write(replacement.base.path, signal, (linked) => replaceCommitGraph(replacement, this.#options, this.#deps, linked));
  }

  /** Merges ref tables if the repository has too many. Returns whether it did. Errors: those of `replacePacks`. */
  mergeRefTables(path: string, signal: AbortSignal): Promise<boolean> {
    return this.#write(path, signal, (linked) => mergeStoredRefTables(path, this.#options, this.#deps, linked));
  }

  /**
   * Gives a checksum to the live repositories of a pool whose newest record has none, once every node reads that format. Returns their
   * number. Errors: `store_refuses_writes`, `store_unavailable`, `outcome_unknown`.
   */
  async addChecksums(poolId: string, signal: AbortSignal): Promise<number> {
    if (this.#writableFormat() < formatOf.checksum) return 0;
    this.#checkWritable();
    using linked = linkSignals(signal, this.#closing.signal);
    return await addChecksums(poolId, this.#options, this.#deps, linked.signal);
  }

  /** Those of a pool's artifacts that are younger than `ageMs`, by the store's clock. Errors: `store_unavailable`. */
  recentArtifacts(poolId: string, artifacts: readonly Artifact[], ageMs: number, signal: AbortSignal): Promise<readonly Artifact[]> {
    return recentArtifacts(poolId, artifacts, ageMs, this.#deps, signal);
  }

  /** The ids of all pools, or those that start with `idPrefix`, in pages of up to 1,000. */
  async *pools(signal: AbortSignal, idPrefix = ""): AsyncGenerator<readonly string[]> {
    for await (const { prefixes } of listPages(this.#deps.store, { prefix: poolsPrefix + idPrefix, delimiter: "/" }, signal)) {
      yield prefixes.map((prefix) => prefix.slice(poolsPrefix.length, -1));
    }
  }

  /**
   * Deletes what no repository of a pool needs. `forceStop` does not wait between the epoch bumps that fence a running push's uploads, so such
   * a push may have to be retried. Errors: `store_refuses_writes`, `store_unavailable`, `failed_precondition`, `corrupt`.
   */
  async collect(poolId: string, request: CollectRequest, signal: AbortSignal): Promise<CollectResult> {
    this.#checkWritable();
    using linked = linkSignals(signal, this.#closing.signal);
    return await this.#collector.collect(poolId, request, linked.signal);
  }

  /** Like `collect` without `atOnce`, for a caller that has read the store's clock. */
  async sweepPool(poolId: string, storeTime: () => number, signal: AbortSignal): Promise<SweepResult> {
    this.#checkWritable();
    using linked = linkSignals(signal, this.#closing.signal);
    return await this.#collector.sweep(poolId, storeTime, linked.signal);
  }

  /** Commits a push. Errors: `repository_not_found` (also if it was removed and created again during the push), `store_refuses_writes`. */
  async publish(request: PublishRequest, signal: AbortSignal): Promise<PublishResult> {
    checkRelativePath(request.path);
    this.#checkWritable();
    // One mark then covers both the uploads and the record.
    this.#deps.changes?.noteRepository(request.base);
    return await this.#publisher.publish(request, signal);
  }

  /** The merged ref table of a generation, in which each symbolic ref has the value of its target. */
  async refTable(generation: Generation, signal: AbortSignal): Promise<HeldRefTable> {
    const held = await this.#refTables.hold(generation, signal);
    return { refs: held.resolved, [Symbol.dispose]: held[Symbol.dispose] };
  }

  /** Keeps ref tables on disk from now on. The disk cache downloads through this storage, so it is created later. */
  cacheRefTablesIn(files: RefTableFiles): void {
    this.#refTables.useFiles(files);
  }

  /**
   * Streams an artifact into a new file at `file` and checks its length and SHA-256. On any failure the file is removed,
   * unless it is `resumable`.
   * Errors: `artifact_missing`, `corrupt` (after retries), `store_unavailable`.
   */
  fetchArtifact(generation: Generation, artifact: Artifact, file: string, signal: AbortSignal, options?: FetchOptions): Promise<void> {
    const deps = { ...this.#deps, extraConnections: this.#extraConnections };
    return fetchArtifactFile(deps, generation.poolId, artifact, file, signal, options);
  }

  /** The paths of all repositories that exist, in no order. */
  paths(signal: AbortSignal): AsyncIterable<string> {
    return listPaths(this.#deps, signal);
  }

  async [Symbol.asyncDispose](): Promise<void> {
    this.#closing.abort(new CodedError("node_unavailable", "the node is shutting down"));
    await this.#publisher[Symbol.asyncDispose]();
    await this.#leasedReads.settled();
    this.#refTables[Symbol.dispose]();
  }

  async #change(path: string, plan: () => SimpleChange, signal: AbortSignal): Promise<Generation> {
    const change = (linked: AbortSignal) => changeRepository({ path, ...plan() }, this.#options, this.#deps, linked);
    return (await this.#write(path, signal, change)).generation;
  }

  /** For the protection and the placement, which must survive damage to one record. */
  #changeRules(path: string, change: SimpleChange, signal: AbortSignal): Promise<Generation> {
    return this.#write(path, signal, async (linked) => {
      const { generation } = await changeRepository({ path, ...change }, this.#options, this.#deps, linked);
      if (changesRules(generation)) await this.#repeat(generation, linked);
      return generation;
    });
  }

  async #repeat(generation: Generation, signal: AbortSignal): Promise<void> {
    if (this.#writableFormat() >= formatOf.leases) await repeatRecord(generation, this.#options, this.#deps, signal);
  }

  /** Runs a change to one repository. It is aborted when the storage closes. */
  async #write<T>(path: string, signal: AbortSignal, change: (signal: AbortSignal) => Promise<T>): Promise<T> {
    checkRelativePath(path);
    this.#checkWritable();
    using linked = linkSignals(signal, this.#closing.signal);
    return await change(linked.signal);
  }

  #checkWritable(): void {
    const { state, message } = this.#health;
    if (state === "proven") return;
    if (state === "unproven") {
      throw new CodedError(
        "store_unavailable",
        "the object store has not passed the self-test yet",
        { reason: message },
        { retryAfterMs: 1000 },
      );
    }
    throw new CodedError("store_refuses_writes", `the object store cannot be written to safely: ${message}`, { state });
  }
}

/** For a storage outside a cluster. */
function withoutOwnLease(deps: RepositoryStorageDeps, closing: AbortSignal): ReadLeases {
  const leases = new ReadLeases({ holdsLease: false }, deps);
  closing.addEventListener("abort", () => leases[Symbol.dispose]());
  return leases;
}

/** The newest generation for a client's read: under this node's read lease if it can, else from the store. */
export async function newestForClient(
  storage: Pick<RepositoryStorage, "leased" | "newest">,
  path: string,
  signal: AbortSignal,
): Promise<Generation | undefined> {
  return storage.leased(path)?.generation ?? (await storage.newest(path, signal));
}
