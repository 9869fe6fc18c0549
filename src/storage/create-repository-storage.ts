import {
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
import type { ProtectionChange } from "../refs/index.ts";
import type { MonitorDeps } from "../tasks/index.ts";
import { type FetchOptions, fetchArtifactFile } from "./artifacts/fetch-artifact.ts";
import type { RefTableFiles } from "./artifacts/ref-table-files.ts";
import { RefTables } from "./artifacts/ref-tables.ts";
import type { ChangeTracker } from "./changes/change-tracker.ts";
import { addChecksums } from "./collect/add-checksums.ts";
import type { LostRecordsDeps } from "./collect/check-not-lost.ts";
import type { CollectOptions, CollectResult, SweepResult } from "./collect/collect-pool.ts";
import type { CollectRequest } from "./collect/pool-members.ts";
import { recentArtifacts, StoreCollector } from "./collect/store-collector.ts";
import type { ChangeDeps } from "./commit/change-repository.ts";
import { storageMetrics } from "./commit/group-commit.ts";
import { type LeasedGeneration, LeasedReads } from "./commit/leased-reads.ts";
import { mergeStoredRefTables } from "./commit/merge-ref-tables.ts";
import type { PublishRequest, PublishResult } from "./commit/publish-request.ts";
import { Publisher, type PublisherOptions } from "./commit/publisher.ts";
import { type CommitGraphReplacement, replaceCommitGraph } from "./commit/replace-commit-graph.ts";
import { type PackReplacement, replacePacks } from "./commit/replace-packs.ts";
import { ReadLeases } from "./leases/read-leases.ts";
import { changeSymbolicRef } from "./lifecycle/change-symbolic-ref.ts";
import { type ForkRequest, forkRepository } from "./lifecycle/fork.ts";
import { type HistoryEntry, type HistoryRequest, readHistory, readHistoryPastDamage, type UnreadableEntry } from "./lifecycle/history.ts";
import type { CreateOptions } from "./lifecycle/lifecycle.ts";
import {
  changeExpiry,
  changeHead,
  changeProtection,
  changeSettings,
  createRepository,
  draftRepository,
  removeRepository,
} from "./lifecycle/lifecycle.ts";
import { removePastDamage } from "./lifecycle/remove-past-damage.ts";
import { type RestoreRequest, restoreRepository } from "./lifecycle/restore.ts";
import type { StorePurge } from "./purge/store-purge.ts";
import { createStorePurge } from "./purge/store-purge.ts";
import { ifDamaged } from "./records/damage-error.ts";
import type { Artifact, Generation } from "./records/generation.ts";
import { checksumFormat, encodeGeneration, leaseFormat, newestRecordFormat } from "./records/generation-codec.ts";
import { GenerationReader, type GenerationReaderDeps, type GenerationReaderOptions } from "./records/generation-reader.ts";
import { poolsPrefix } from "./records/keys.ts";
import type { RecordEncoder, SlotDeps } from "./records/slot.ts";
import { createStoreRepair, type StoreRepair } from "./repair/store-repair.ts";
import type { HeldRefTable, RepositoryStorage, StorageHousekeeping } from "./repository-storage.ts";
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
  /** Owned by the caller. Default: the storage takes no lease, and revokes those that records name. */
  readonly leases?: ReadLeases;
  /** Owned by the caller, who also passes a `trackedStore`. Default: writes leave no change marks. */
  readonly changes?: ChangeTracker;
}

/** A storage that writes only after a self-test has proven its store. Its health is `unproven` until then. */
export interface StoredRepositories extends RepositoryStorage, StorageHousekeeping {
  /** Tests the store once and records the result as the storage's health. */
  selfTest(signal: AbortSignal): Promise<StoreHealth>;
  setHealth(health: StoreHealth): void;
  /** Keeps ref tables on disk from now on. The disk cache downloads through this storage, so it is created later. */
  cacheRefTablesIn(files: RefTableFiles): void;
}

/** Creates a repository storage on an object store. */
export function createRepositoryStorage(
  options: Partial<RepositoryStorageOptions> & { readonly writer: string },
  deps: RepositoryStorageDeps,
): StoredRepositories {
  return new StoreRepositoryStorage({ ...defaultRepositoryStorageOptions, ...options }, deps);
}

/** With the cache's 16 downloads, this leaves half of the store's 64 concurrent requests to small ones. */
const maxExtraConnections = 16;

class StoreRepositoryStorage implements StoredRepositories {
  readonly repair: StoreRepair;
  readonly purge: StorePurge;
  readonly #options: RepositoryStorageOptions;
  readonly #deps: RepositoryStorageDeps & ChangeDeps & { readonly refTables: RefTables };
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
    this.#writableFormat = () => Math.min(recordFormat, shared(), options.maxRecordFormat ?? recordFormat);
    const closing = this.#closing.signal;
    const leases = deps.leases ?? withoutOwnLease(deps, closing);
    const noteRecord = (generation: Generation) => {
      if (generation.sameAs === undefined) deps.changes?.noteRepository(generation);
    };
    const encode: RecordEncoder = (draft) => {
      const holders = this.#writableFormat() >= leaseFormat ? leases.holdersOf(draft) : [];
      const encoded = encodeGeneration({ ...draft, holders }, Math.min(recordFormat, shared()), options.maxRecordFormat);
      noteRecord(encoded.generation);
      return { ...encoded, baseHolders: draft.holders };
    };
    const onWritten: SlotDeps["onWritten"] = (generation, previous) => {
      noteRecord(generation);
      deps.onWritten?.(generation, previous);
    };
    this.#refTables = new RefTables(options, deps);
    this.#deps = { ...deps, reader: this.#reader, leases, encode, onWritten, refTables: this.#refTables };
    const mayWrite = () => this.#health.state === "proven" && this.#writableFormat() >= leaseFormat;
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

  async selfTest(signal: AbortSignal): Promise<StoreHealth> {
    this.#health = await selfTestStore(this.#deps, this.#options, signal);
    return this.#health;
  }

  async newest(path: string, signal: AbortSignal): Promise<Generation | undefined> {
    checkRelativePath(path);
    const newest = await this.#leasedReads.lookUp(path, signal);
    return newest?.state === "live" ? newest : undefined;
  }

  leased(path: string): LeasedGeneration | undefined {
    return this.#leasedReads.read(path);
  }

  leasedToWrite(path: string, signal: AbortSignal): Promise<LeasedGeneration | undefined> {
    return this.#leasedReads.readToWrite(path, signal);
  }

  lastKnown(path: string): { readonly generation: Generation; readonly ageMs: number } | undefined {
    const generation = this.#reader.known(path);
    const ageMs = this.#reader.ageMs(path);
    return generation?.state === "live" && ageMs !== undefined ? { generation, ageMs } : undefined;
  }

  draft(path: string, options: CreateOptions, signal: AbortSignal): Promise<Generation> {
    return this.#write(path, signal, (linked) => draftRepository(path, options, this.#options, this.#deps, linked));
  }

  create(path: string, options: CreateOptions, signal: AbortSignal): Promise<Generation> {
    return this.#write(path, signal, (linked) => createRepository(path, options, this.#options, this.#deps, linked));
  }

  setHead(path: string, head: ByteString, signal: AbortSignal): Promise<Generation> {
    return this.#write(path, signal, (linked) => changeHead(path, head, this.#options, this.#deps, linked));
  }

  setSymbolicRef(path: string, ref: ByteString, target: ByteString | undefined, signal: AbortSignal): Promise<Generation> {
    return this.#write(path, signal, (linked) => changeSymbolicRef(path, { ref, target }, this.#options, this.#deps, linked));
  }

  setProtection(path: string, change: ProtectionChange, signal: AbortSignal): Promise<Generation> {
    return this.#write(path, signal, (linked) => changeProtection(path, change, this.#options, this.#deps, linked));
  }

  setExpiry(path: string, expiresAtMs: number, signal: AbortSignal): Promise<Generation> {
    return this.#write(path, signal, (linked) => changeExpiry(path, expiresAtMs, this.#options, this.#deps, linked));
  }

  changeSettings(path: string, settings: Partial<Generation["settings"]>, signal: AbortSignal): Promise<Generation> {
    return this.#write(path, signal, (linked) => changeSettings(path, settings, this.#options, this.#deps, linked));
  }

  async remove(path: string, signal: AbortSignal, actor = ""): Promise<Generation> {
    return await this.#write(path, signal, async (linked) => {
      const remove = async () => (await removeRepository(path, { actor }, this.#options, this.#deps, linked)).generation;
      const removed = await remove().catch(ifDamaged(undefined));
      return removed ?? (await removePastDamage(path, actor, this.#options, this.#deps, linked)) ?? (await remove());
    });
  }

  async removeIf(path: string, check: (signal: AbortSignal) => Promise<void>, signal: AbortSignal): Promise<Generation> {
    return (await this.#write(path, signal, (linked) => removeRepository(path, { check }, this.#options, this.#deps, linked))).generation;
  }

  async removeExpired(path: string, signal: AbortSignal): Promise<Generation | undefined> {
    const remove = async (linked: AbortSignal) => {
      const storeTime = await readStoreTime(this.#deps, linked);
      return await removeRepository(path, { expiredAtMs: storeTime() }, this.#options, this.#deps, linked);
    };
    const { generation, written } = await this.#write(path, signal, remove);
    return written ? generation : undefined;
  }

  fork(request: ForkRequest, signal: AbortSignal): Promise<Generation> {
    return this.#write(request.path, signal, (linked) => forkRepository(request, this.#options, this.#deps, linked));
  }

  restore(request: RestoreRequest, signal: AbortSignal): Promise<Generation> {
    return this.#write(request.path, signal, (linked) => restoreRepository(request, this.#options, this.#deps, linked));
  }

  async history(path: string, request: HistoryRequest, signal: AbortSignal): Promise<readonly HistoryEntry[]> {
    checkRelativePath(path);
    return await readHistory(path, request, this.#deps, signal);
  }

  async historyPastDamage(
    path: string,
    request: HistoryRequest,
    signal: AbortSignal,
  ): Promise<readonly (HistoryEntry | UnreadableEntry)[]> {
    checkRelativePath(path);
    return await readHistoryPastDamage(path, request, this.#deps, signal);
  }

  replacePacks(replacement: PackReplacement, signal: AbortSignal): Promise<Generation | undefined> {
    return this.#write(replacement.base.path, signal, (linked) => replacePacks(replacement, this.#options, this.#deps, linked));
  }

  replaceCommitGraph(replacement: CommitGraphReplacement, signal: AbortSignal): Promise<Generation | undefined> {
    return this.#write(replacement.base.path, signal, (linked) => replaceCommitGraph(replacement, this.#options, this.#deps, linked));
  }

  mergeRefTables(path: string, signal: AbortSignal): Promise<boolean> {
    return this.#write(path, signal, (linked) => mergeStoredRefTables(path, this.#options, this.#deps, linked));
  }

  async addChecksums(poolId: string, signal: AbortSignal): Promise<number> {
    if (this.#writableFormat() < checksumFormat) return 0;
    this.#checkWritable();
    using linked = linkSignals(signal, this.#closing.signal);
    return await addChecksums(poolId, this.#options, this.#deps, linked.signal);
  }

  recentArtifacts(poolId: string, artifacts: readonly Artifact[], ageMs: number, signal: AbortSignal): Promise<readonly Artifact[]> {
    return recentArtifacts(poolId, artifacts, ageMs, this.#deps, signal);
  }

  async *pools(signal: AbortSignal, idPrefix = ""): AsyncGenerator<readonly string[]> {
    for await (const { prefixes } of listPages(this.#deps.store, { prefix: poolsPrefix + idPrefix, delimiter: "/" }, signal)) {
      yield prefixes.map((prefix) => prefix.slice(poolsPrefix.length, -1));
    }
  }

  async collect(poolId: string, request: CollectRequest, signal: AbortSignal): Promise<CollectResult> {
    this.#checkWritable();
    using linked = linkSignals(signal, this.#closing.signal);
    return await this.#collector.collect(poolId, request, linked.signal);
  }

  async sweepPool(poolId: string, storeTime: () => number, signal: AbortSignal): Promise<SweepResult> {
    this.#checkWritable();
    using linked = linkSignals(signal, this.#closing.signal);
    return await this.#collector.sweep(poolId, storeTime, linked.signal);
  }

  async publish(request: PublishRequest, signal: AbortSignal): Promise<PublishResult> {
    checkRelativePath(request.path);
    this.#checkWritable();
    // One mark then covers both the uploads and the record.
    this.#deps.changes?.noteRepository(request.base);
    return await this.#publisher.publish(request, signal);
  }

  async refTable(generation: Generation, signal: AbortSignal): Promise<HeldRefTable> {
    const held = await this.#refTables.hold(generation, signal);
    return { refs: held.resolved, [Symbol.dispose]: held[Symbol.dispose] };
  }

  cacheRefTablesIn(files: RefTableFiles): void {
    this.#refTables.useFiles(files);
  }

  fetchArtifact(generation: Generation, artifact: Artifact, file: string, signal: AbortSignal, options?: FetchOptions): Promise<void> {
    const deps = { ...this.#deps, extraConnections: this.#extraConnections };
    return fetchArtifactFile(deps, generation.poolId, artifact, file, signal, options);
  }

  paths(signal: AbortSignal): AsyncIterable<string> {
    return listPaths(this.#deps, signal);
  }

  async [Symbol.asyncDispose](): Promise<void> {
    this.#closing.abort(new CodedError("node_unavailable", "the node is shutting down"));
    await this.#publisher[Symbol.asyncDispose]();
    await this.#leasedReads.settled();
    this.#refTables[Symbol.dispose]();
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
