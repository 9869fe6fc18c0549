import { join } from "node:path";
import {
  afterPollPhase,
  type ByteString,
  type Caller,
  CodedError,
  type RepositoryName,
  sharedAbortController,
  startDeadline,
  unknownCaller,
} from "../../base/index.ts";
import type { RepositoryCache } from "../../cache/index.ts";
import type { Catalog, CatalogCaller, CatalogQuery, CatalogToken } from "../../catalog/index.ts";
import type { Git } from "../../git/index.ts";
import type { Hooks, PushHooks } from "../../hooks/index.ts";
import type { ObjectStore } from "../../objectstore/index.ts";
import type { Metrics, Tracer } from "../../observability/index.ts";
import { checkRefsDigest, type ProtectionChange, type PushRestrictions } from "../../refs/index.ts";
import { type Generation, newestForClient, type PublicObjects, type RepositoryStorage } from "../../storage/index.ts";
import { type PeriodicTask, type TaskDeps, TaskTracker } from "../../tasks/index.ts";
import { checkHookFiles } from "../custom-hooks/custom-hooks.ts";
import { HookCopies } from "../custom-hooks/hook-copies.ts";
import type { Generations } from "../generations.ts";
import type { ObjectPools } from "../object-pools.ts";
import { QuarantineRegistry, withPush } from "../quarantine-registry.ts";
import type {
  CreateOptions,
  DraftOptions,
  ForkOptions,
  OpenOptions,
  Repositories,
  RepositoryCheck,
  RepositoryWrite,
  StorageStatus,
} from "../repositories.ts";
import type { RepositoryInfo, RepositoryVersion } from "../repository-version.ts";
import { Attachments } from "./attachments/attachments.ts";
import { clusteredHooks } from "./attachments/clustered-hooks.ts";
import { StoredCustomHooks } from "./attachments/stored-custom-hooks.ts";
import { storedObjectPools } from "./attachments/stored-object-pools.ts";
import type { OutboxCluster } from "./attachments/stored-outbox.ts";
import { catalogEntry } from "./catalog-entry.ts";
import { ClusteredGenerations } from "./clustered-generations.ts";
import type { LinkedPacks } from "./linked-packs.ts";
import { PendingCatalogUpdates } from "./pending-catalog-updates.ts";
import type { PurgeDeps } from "./purge/purge-repository.ts";
import { ClonesFromStore } from "./read/clones-from-store.ts";
import { ClusteredVersion } from "./read/clustered-version.ts";
import type { SharedFetches } from "./read/fetches/shared-fetches.ts";
import { type ReadPin, StaleReads } from "./read/stale-reads.ts";
import type { CopyHolder } from "./repair/copy-holders.ts";
import { checkSharedCatalog, type SharedCatalogDeps } from "./shared-catalog.ts";
import { acquireLeased, acquireToPush } from "./write/acquire-to-push.ts";
import { ClusteredDraft } from "./write/clustered-draft.ts";
import { ClusteredWrite, type ClusteredWriteDeps } from "./write/clustered-write.ts";
import { forkClustered } from "./write/fork-objects.ts";
import { PushBatcher } from "./write/push-batcher.ts";

export interface ClusteredRepositoriesOptions {
  /** The name of the cluster's only storage. */
  readonly storageName: string;
  readonly clusterId: string;
  readonly cacheDir: string;
  /** What reads do while the object store is unavailable: fail, or serve the last version that this node knows. Default "fail". */
  readonly onOutage?: "fail" | "stale";
}

export interface ClusteredRepositoriesDeps extends Pick<PurgeDeps, "purgeOtherCaches">, SharedCatalogDeps, TaskDeps {
  /** Why the store's signed URLs are off; "" if they are on. */
  readonly signingProblem?: () => string;
  readonly storage: RepositoryStorage;
  readonly cache: RepositoryCache;
  readonly git: Git;
  readonly catalog: Catalog;
  readonly metrics?: Metrics | undefined;
  readonly tracer?: Tracer | undefined;
  readonly hooks: Hooks;
  /** Default: none. */
  readonly pushRestrictions?: PushRestrictions | undefined;
  /** Where stored custom hooks are unpacked to run. Default: this node does not run them. */
  readonly storedHooksDir?: string | undefined;
  /** The store in which `storage` keeps the repositories. */
  readonly store: ObjectStore;
  /** The other nodes, whose hook outbox entries this one may have to deliver. */
  readonly cluster: OutboxCluster;
  /** The other live nodes, whose copies a check uses. Default: none. */
  readonly peers?: () => readonly CopyHolder[];
  /** Undefined if fetch responses are not shared between clients. */
  readonly fetches?: SharedFetches | undefined;
  readonly linkedPacks: LinkedPacks;
  /** Undefined if clients get all objects from the node. */
  readonly publicObjects?: PublicObjects | undefined;
  /** Called with each generation that a call reads or writes. */
  readonly onUsed: (generation: Generation) => void;
  /** Called when a call begins to read a repository. The result is disposed at its end. Default: disabled. */
  readonly onRead?: ((relativePath: string) => Disposable) | undefined;
  /** Drops the objects of a repository that no ref reaches: by default all, with "old" all but recent ones. */
  readonly prune: (relativePath: string, signal: AbortSignal, which?: "always" | "old") => Promise<void>;
  /** See `Repositories.optimize`. */
  readonly optimize: (relativePath: string, options: { readonly all: boolean }, signal: AbortSignal) => Promise<void>;
}

/** The longest time to read a pushed generation's refs for the catalog. */
const recordTimeoutMs = 30_000;

/** Repositories in an object store. Reads and writes go through the node's cache, and changes are recorded in the catalog. */
export class ClusteredRepositories implements Repositories, AsyncDisposable {
  readonly #options: ClusteredRepositoriesOptions;
  readonly #deps: ClusteredRepositoriesDeps;
  readonly #catalogUpdates: PendingCatalogUpdates;
  /** The generations whose catalog update has started. */
  readonly #recorded = new WeakSet<Generation>();
  readonly #staleReads: StaleReads | undefined;
  readonly #quarantines = new QuarantineRegistry();
  readonly #batcher: PushBatcher;
  readonly #writeDeps: ClusteredWriteDeps;
  readonly #releasing: TaskTracker;
  readonly #pushHooks: PushHooks;
  readonly #hookCopies: HookCopies;
  readonly #clonesFromStore: ClonesFromStore | undefined;
  readonly #stop = sharedAbortController();
  readonly generations: Generations;
  readonly customHooks: StoredCustomHooks;
  readonly objectPools: ObjectPools;

  constructor(options: ClusteredRepositoriesOptions, deps: ClusteredRepositoriesDeps) {
    this.#options = options;
    this.#deps = deps;
    this.#releasing = new TaskTracker("write_cleanup", deps);
    this.#catalogUpdates = new PendingCatalogUpdates(deps);
    this.#batcher = new PushBatcher({}, { ...deps, onCommitted: this.#onCommitted });
    const attachments = new Attachments(deps);
    this.customHooks = new StoredCustomHooks({ ...deps, attachments });
    this.objectPools = storedObjectPools(attachments, deps.storage);
    // The cache empties this directory when it opens.
    this.#hookCopies = new HookCopies(join(options.cacheDir, "tmp", "hooks"), { ...deps, attachments });
    this.#pushHooks = clusteredHooks({ ...deps, copies: this.#hookCopies, quarantines: this.#quarantines, stored: this.customHooks });
    this.#writeDeps = {
      ...deps,
      storageName: options.storageName,
      batcher: this.#batcher,
      releasing: this.#releasing,
      pushHooks: this.#pushHooks,
      onCommitted: this.#onCommitted,
    };
    this.#staleReads = options.onOutage === "stale" ? new StaleReads(deps) : undefined;
    const { publicObjects } = deps;
    this.#clonesFromStore = publicObjects && new ClonesFromStore({ ...deps, objects: publicObjects });
    this.generations = new ClusteredGenerations({
      ...deps,
      attachments,
      hookCopies: this.#hookCopies,
      onChanged: (generation) => this.#updateCatalog(generation),
      onRepaired: (generation) => this.#correctCatalog(generation),
    });
  }

  get storages(): readonly StorageStatus[] {
    const { state } = this.#deps.storage.health;
    const writeable = state === "proven";
    return [
      {
        name: this.#options.storageName,
        readable: writeable || state === "read_only",
        writeable,
        fsType: "object-storage",
        filesystemId: this.#options.clusterId,
        directory: this.#options.cacheDir,
      },
    ];
  }

  get checks(): readonly RepositoryCheck[] {
    const { storage, catalog } = this.#deps;
    const { state, message, lastError, warning } = storage.health;
    const storeOk = state === "proven" && !lastError && !warning;
    const databaseProblem = catalog.health.ok ? (this.#deps.catalogConflict?.() ?? "") : nameKey(catalog.health.message);
    const signingProblem = this.#deps.signingProblem?.();
    return [
      { name: "object_storage", ok: storeOk, message: storeOk ? "" : message || lastError || warning || `the object store is ${state}` },
      { name: "database", ok: databaseProblem === "", message: databaseProblem },
      ...(signingProblem ? [{ name: "signed_urls", ok: false, message: `transfers go through the node: ${signingProblem}` }] : []),
      ...this.#pushHooks.backlog.checks,
    ];
  }

  async open(name: RepositoryName, signal: AbortSignal, options: OpenOptions = {}): Promise<RepositoryVersion> {
    const open = () => this.#open(name, signal, options);
    return await (this.#deps.tracer?.step("open repository", {}, open) ?? open());
  }

  async #open({ relativePath }: RepositoryName, signal: AbortSignal, options: OpenOptions): Promise<RepositoryVersion> {
    if (options.toWrite) {
      this.#checkWritable();
      const { pin } = await acquireToPush(relativePath, options.toAdvertise ? "advertise" : "plan", this.#deps, signal);
      return new ClusteredVersion(pin, this.#deps);
    }
    const { storageName } = this.#options;
    const push = options.quarantine && this.#quarantines.find({ storageName, relativePath }, options.quarantine);
    const { pin, staleMs } = await this.#acquireToRead(relativePath, options, signal);
    this.#deps.onUsed(pin.generation);
    const deps = { ...this.#deps, reading: this.#deps.onRead?.(relativePath) };
    if (push) {
      const { generation, refs } = pin;
      const release = () => pin[Symbol.asyncDispose]();
      return new ClusteredVersion({ ...withPush(pin, push), generation, refs, [Symbol.asyncDispose]: release }, deps, staleMs);
    }
    return new ClusteredVersion(pin, { ...deps, clonesFromStore: this.#clonesFromStore }, staleMs);
  }

  async #acquireToRead(path: string, { maxStaleMs }: OpenOptions, signal: AbortSignal): Promise<ReadPin> {
    // A caller that accepts no staleness at all, such as a backup, does not rely on clocks either.
    const leased = maxStaleMs === 0 ? undefined : await acquireLeased(this.#deps.storage.leased(path), this.#deps.cache, signal);
    if (!leased && this.#staleReads) return await this.#staleReads.acquire(path, signal, maxStaleMs);
    return { pin: leased?.pin ?? (await this.#deps.cache.acquire(path, signal)), staleMs: undefined };
  }

  async write({ relativePath }: RepositoryName, signal: AbortSignal, caller = unknownCaller): Promise<RepositoryWrite> {
    this.#checkWritable();
    const open = () => acquireToPush(relativePath, "receive", this.#deps, signal);
    const { pin, verify } = await (this.#deps.tracer?.step("open repository", {}, open) ?? open());
    // A caller that is gone gets no result that could be stale.
    const verifyBase = verify && (async () => (signal.aborted ? undefined : await verify(signal)));
    return new ClusteredWrite(pin, { caller, verifyBase }, this.#writeDeps);
  }

  async draft(
    { relativePath }: RepositoryName,
    options: DraftOptions,
    signal: AbortSignal,
    caller = unknownCaller,
  ): Promise<RepositoryWrite> {
    const { storage, cache } = this.#deps;
    checkHookFiles(options.hooks ?? []);
    const lease = await cache.acquireGeneration(await storage.draft(relativePath, options, signal), signal);
    return new ClusteredDraft(lease, options, caller, { ...this.#writeDeps, customHooks: this.customHooks });
  }

  async exists({ relativePath }: RepositoryName, signal: AbortSignal, { toWrite }: Pick<OpenOptions, "toWrite"> = {}): Promise<boolean> {
    const { storage } = this.#deps;
    return (await (toWrite ? storage.newest(relativePath, signal) : newestForClient(storage, relativePath, signal))) !== undefined;
  }

  async create({ relativePath }: RepositoryName, options: CreateOptions, signal: AbortSignal): Promise<void> {
    await this.#record(await this.#deps.storage.create(relativePath, options, signal), async () => 0);
  }

  async fork(source: RepositoryName, target: RepositoryName, options: ForkOptions, signal: AbortSignal): Promise<void> {
    this.#checkWritable();
    this.#updateCatalog(await forkClustered(source.relativePath, target.relativePath, options, this.#deps, signal));
  }

  async setHead({ relativePath }: RepositoryName, head: ByteString, signal: AbortSignal): Promise<void> {
    this.#updateCatalog(await this.#deps.storage.setHead(relativePath, head, signal));
  }

  async setSymbolicRef(
    { relativePath }: RepositoryName,
    ref: ByteString,
    target: ByteString | undefined,
    signal: AbortSignal,
  ): Promise<void> {
    this.#updateCatalog(await this.#deps.storage.setSymbolicRef(relativePath, ref, target, signal));
  }

  async setProtection({ relativePath }: RepositoryName, change: ProtectionChange, signal: AbortSignal): Promise<void> {
    this.#updateCatalog(await this.#deps.storage.setProtection(relativePath, change, signal));
  }

  async optimize({ relativePath }: RepositoryName, options: { readonly all: boolean }, signal: AbortSignal): Promise<void> {
    this.#checkWritable();
    await this.#deps.optimize(relativePath, options, signal);
  }

  async prune({ relativePath }: RepositoryName, signal: AbortSignal): Promise<void> {
    this.#checkWritable();
    await this.#deps.prune(relativePath, signal, "old");
  }

  async remove(name: RepositoryName, signal: AbortSignal, _caller?: Caller, refsDigest?: string): Promise<void> {
    const { relativePath } = name;
    const { storage } = this.#deps;
    const removed = await (refsDigest === undefined
      ? storage.remove(relativePath, signal)
      : storage.removeIf(relativePath, (limited) => this.#checkRefs(name, refsDigest, limited), signal));
    this.#updateCatalog(removed);
  }

  async #checkRefs(name: RepositoryName, refsDigest: string, signal: AbortSignal): Promise<void> {
    await using version = await this.open(name, signal, { toWrite: true });
    await checkRefsDigest(version, refsDigest);
  }

  /**
   * Removes a repository if it has expired. Returns its id, or undefined if it was not removed. Errors: `store_refuses_writes`,
   * `outcome_unknown`, `store_unavailable`.
   */
  async removeExpired(path: string, signal: AbortSignal): Promise<string | undefined> {
    const { storage } = this.#deps;
    const live = await storage.newest(path, signal);
    const removed = live && (await storage.removeExpired(path, signal));
    const newest = removed ?? live ?? (await storage.history(path, { limit: 1, skipsRefs: true }, signal))[0]?.generation;
    if (removed) this.#updateCatalog(removed);
    // There was nothing to remove, so the catalog was behind.
    else if (newest) this.#correctCatalog(newest);
    return removed?.repoId;
  }

  async list(query: CatalogQuery, signal: AbortSignal, caller?: CatalogCaller): Promise<readonly RepositoryInfo[]> {
    checkSharedCatalog(this.#deps);
    return await this.#deps.catalog.list(query, signal, caller);
  }

  openToken(given: readonly string[]): CatalogToken | undefined {
    return this.#deps.catalog.openToken(given);
  }

  async awaitCatalogWrite({ relativePath }: RepositoryName, token: CatalogToken, signal: AbortSignal): Promise<void> {
    await this.#catalogUpdates.ended(relativePath, signal);
    await this.#deps.catalog.awaitCatalogWrite(relativePath, token, signal);
  }

  /** Call this with each generation that this node writes, so that the catalog also follows maintenance, repairs and leases. */
  noteWritten(generation: Generation): void {
    const countRefs = async (signal: AbortSignal) => {
      using table = await this.#deps.storage.refTable(generation, signal);
      return await table.refs.count();
    };
    // A request gets the chance to record its own generation first, at less cost.
    const recorded = afterPollPhase().then(() => this.#record(generation, countRefs));
    this.#catalogUpdates.add(generation.path, recorded);
  }

  /** Delivers pending outbox entries to the hooks. Undefined if this node runs none. */
  get hookOutbox(): PeriodicTask | undefined {
    return this.#deps.hooks.areConfigured || this.#deps.storedHooksDir !== undefined ? this.#pushHooks.task : undefined;
  }

  /** Cancels pending catalog updates. The reconciler later brings the catalog in line with the store. */
  async [Symbol.asyncDispose](): Promise<void> {
    await this.#batcher[Symbol.asyncDispose]();
    await this.#pushHooks[Symbol.asyncDispose]();
    await this.customHooks[Symbol.asyncDispose]();
    await this.#hookCopies[Symbol.asyncDispose]();
    await this.#releasing.settled();
    this.#stop.abort(new CodedError("cancelled", "the node is stopping"));
    await this.#catalogUpdates[Symbol.asyncDispose]();
  }

  /** Refuses a push early, before the client sends its pack, if the store takes no writes. */
  #checkWritable(): void {
    const { state, message } = this.#deps.storage.health;
    if (state !== "read_only") return;
    throw new CodedError("store_refuses_writes", "the object store does not accept writes", { storeAnswer: message });
  }

  readonly #onCommitted = (generation: Generation, cached: Promise<unknown>): void => {
    // A compaction then finds the repository's packs in the cache.
    this.#releasing.spawn(cached.then(() => this.#deps.onUsed(generation)));
    this.#updateCatalog(generation, cached);
  };

  /** Records a committed generation in the catalog once the cache has its pack. Reading the refs then downloads nothing. */
  #updateCatalog(generation: Generation, cached?: Promise<unknown>): void {
    const countRefs = async (signal: AbortSignal) => {
      await using pin = await this.#deps.cache.acquireGeneration(generation, signal);
      return await pin.refs.count();
    };
    this.#catalogUpdates.add(generation.path, this.#record(generation, countRefs, cached));
  }

  /** Records a generation even if this node has done so before. */
  #correctCatalog(generation: Generation): void {
    this.#recorded.delete(generation);
    this.#updateCatalog(generation);
  }

  /** Queues a generation for the catalog, once. */
  async #record(generation: Generation, countRefs: (signal: AbortSignal) => Promise<number>, cached?: Promise<unknown>): Promise<void> {
    const { catalog, clock } = this.#deps;
    if (this.#recorded.has(generation)) return;
    this.#recorded.add(generation);
    if (generation.state === "deleted") return catalog.recordRemoved(generation.path, generation.repoId, generation.n);
    await cached;
    using deadline = startDeadline(clock, recordTimeoutMs, this.#stop.signal);
    catalog.record(catalogEntry(generation, await countRefs(deadline.signal)));
  }
}

/** Adds the configuration key to the message, so that the operator knows what to change. */
function nameKey(message: string): string {
  return message.includes("database.url") ? message : `${message}; see database.url`;
}
