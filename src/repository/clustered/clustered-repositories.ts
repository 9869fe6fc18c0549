import {
  type ByteString,
  type Caller,
  type Clock,
  CodedError,
  type Random,
  type RepositoryName,
  Running,
  sharedAbortController,
  startDeadline,
} from "../../base/index.ts";
import type { RepositoryCache } from "../../cache/index.ts";
import type { Catalog, CatalogCaller, CatalogQuery, CatalogToken } from "../../catalog/index.ts";
import type { Git } from "../../git/index.ts";
import type { Hooks, PushHooks } from "../../hooks/index.ts";
import type { Logger, Tracer } from "../../observability/index.ts";
import type { Generation, ObjectStore, PublicObjects, RepositoryStorage, StorageUpkeep } from "../../storage/index.ts";
import { checkHookFiles } from "../custom-hooks/custom-hooks.ts";
import type { Generations } from "../generations.ts";
import type { ObjectPools } from "../object-pools.ts";
import type {
  CreateOptions,
  DraftOptions,
  ForkOptions,
  OpenOptions,
  Repositories,
  RepositoryCheck,
  RepositoryInfo,
  RepositoryVersion,
  RepositoryWrite,
  StorageStatus,
} from "../repositories.ts";
import { ShownPushes, withPush } from "../shown-pushes.ts";
import { acquireToPush } from "./acquire-to-push.ts";
import { Attachments } from "./attachments.ts";
import { BackgroundNotes } from "./background-notes.ts";
import { catalogEntry } from "./catalog-entry.ts";
import { ClonesFromStore } from "./clones-from-store.ts";
import { ClusteredDraft } from "./clustered-draft.ts";
import { ClusteredGenerations } from "./clustered-generations.ts";
import { clusteredHooks } from "./clustered-hooks.ts";
import { ClusteredVersion } from "./clustered-version.ts";
import { ClusteredWrite, type ClusteredWriteDeps } from "./clustered-write.ts";
import type { SharedFetches } from "./fetches/shared-fetches.ts";
import { forkClustered } from "./fork.ts";
import { JointPushes } from "./joint-pushes.ts";
import type { LinkedPacks } from "./linked-packs.ts";
import type { PurgeDeps } from "./purge/purge-repository.ts";
import type { CopyHolder } from "./repair/copy-holders.ts";
import { checkSharedCatalog, type SharedCatalogDeps } from "./shared-catalog.ts";
import { type ReadLease, StaleReads } from "./stale-reads.ts";
import { StoredCustomHooks } from "./stored-custom-hooks.ts";
import type { NoticeCluster } from "./stored-notices.ts";
import { storedObjectPools } from "./stored-object-pools.ts";

export interface ClusteredRepositoriesOptions {
  /** The name of the cluster's only storage. */
  readonly storageName: string;
  readonly clusterId: string;
  readonly cacheDir: string;
  /** What reads do while the object store does not answer: fail, or serve the last version that this node knows. Default "fail". */
  readonly onOutage?: "fail" | "stale";
}

export interface ClusteredRepositoriesDeps extends Pick<PurgeDeps, "purgeOtherCaches">, SharedCatalogDeps {
  readonly storage: RepositoryStorage & StorageUpkeep;
  readonly cache: RepositoryCache;
  readonly git: Git;
  readonly catalog: Catalog;
  readonly clock: Clock;
  readonly logger: Logger;
  readonly tracer?: Tracer | undefined;
  readonly hooks: Hooks;
  /** Where stored custom hooks are unpacked to run. Default: this node does not run them. */
  readonly storedHooksDir?: string | undefined;
  readonly random: Random;
  /** The store in which `storage` keeps the repositories. */
  readonly store: ObjectStore;
  /** The other nodes, for whose pushes this one may have to tell hooks. */
  readonly cluster: NoticeCluster;
  /** The other live nodes, whose copies a check uses. Default: none. */
  readonly peers?: () => readonly CopyHolder[];
  /** Undefined if each client gets an answer of its own. */
  readonly fetches?: SharedFetches | undefined;
  readonly linkedPacks: LinkedPacks;
  /** Undefined if clients get all objects from the node. */
  readonly publicObjects?: PublicObjects | undefined;
  /** Called with each generation that a call reads or writes. */
  readonly onUsed: (generation: Generation) => void;
  /** Called when a call begins to read a repository. The result is disposed at its end. Default: nobody wants to know. */
  readonly onRead?: (relativePath: string) => Disposable;
  /** Drops the objects of a repository that no ref reaches: by default all, with "old" all but recent ones. */
  readonly prune: (relativePath: string, signal: AbortSignal, which?: "always" | "old") => Promise<void>;
  /** See `Repositories.optimize`. */
  readonly optimize: (relativePath: string, options: { readonly all: boolean }, signal: AbortSignal) => Promise<void>;
}

/** The longest time to read a pushed generation's refs for the catalog. */
const recordTimeoutMs = 30_000;

/**
 * Repositories in an object store. Reads and writes go through the node's cache, and changes are noted in the catalog.
 */
export class ClusteredRepositories implements Repositories, AsyncDisposable {
  readonly #options: ClusteredRepositoriesOptions;
  readonly #deps: ClusteredRepositoriesDeps;
  readonly #notes: BackgroundNotes;
  readonly #staleReads: StaleReads | undefined;
  readonly #shown = new ShownPushes();
  readonly #joint: JointPushes;
  readonly #releasing = new Running();
  readonly #pushHooks: PushHooks;
  readonly #clonesFromStore: ClonesFromStore | undefined;
  readonly #stop = sharedAbortController();
  readonly generations: Generations;
  readonly customHooks: StoredCustomHooks;
  readonly objectPools: ObjectPools;

  constructor(options: ClusteredRepositoriesOptions, deps: ClusteredRepositoriesDeps) {
    this.#options = options;
    this.#deps = deps;
    this.#notes = new BackgroundNotes(deps);
    this.#joint = new JointPushes({}, { ...deps, onCommitted: this.#onCommitted });
    const attachments = new Attachments(deps);
    this.customHooks = new StoredCustomHooks({ ...deps, attachments });
    this.objectPools = storedObjectPools(attachments, deps.storage);
    this.#pushHooks = clusteredHooks({ ...deps, shown: this.#shown, stored: this.customHooks });
    this.#staleReads = options.onOutage === "stale" ? new StaleReads({}, deps) : undefined;
    const { publicObjects } = deps;
    this.#clonesFromStore = publicObjects && new ClonesFromStore({}, { ...deps, objects: publicObjects });
    this.generations = new ClusteredGenerations({
      ...deps,
      attachments,
      onChanged: (generation) => this.#note(generation, Promise.resolve()),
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
    const { state, message, trouble } = storage.health;
    const storeOk = state === "proven" && !trouble;
    const databaseProblem = catalog.health.ok ? (this.#deps.catalogConflict?.() ?? "") : nameKey(catalog.health.message);
    return [
      { name: "object_storage", ok: storeOk, message: storeOk ? "" : message || trouble || `the object store is ${state}` },
      { name: "database", ok: databaseProblem === "", message: databaseProblem },
    ];
  }

  async open(name: RepositoryName, signal: AbortSignal, options: OpenOptions = {}): Promise<RepositoryVersion> {
    const open = () => this.#open(name, signal, options);
    return await (this.#deps.tracer?.step("open repository", {}, open) ?? open());
  }

  async #open({ relativePath }: RepositoryName, signal: AbortSignal, options: OpenOptions): Promise<RepositoryVersion> {
    if (options.toWrite) {
      this.#checkWritable();
      return new ClusteredVersion(await acquireToPush(relativePath, "advertise", this.#deps, signal), this.#deps);
    }
    const { storageName } = this.#options;
    const push = options.quarantine && this.#shown.find({ storageName, relativePath }, options.quarantine);
    const { lease, staleMs }: ReadLease = this.#staleReads
      ? await this.#staleReads.acquire(relativePath, signal, options.maxStaleMs)
      : { lease: await this.#deps.cache.acquire(relativePath, signal), staleMs: undefined };
    this.#deps.onUsed(lease.generation);
    const deps = { ...this.#deps, reading: this.#deps.onRead?.(relativePath) };
    if (push) {
      const { generation, refs } = lease;
      const release = () => lease[Symbol.asyncDispose]();
      return new ClusteredVersion({ ...withPush(lease, push), generation, refs, [Symbol.asyncDispose]: release }, deps, staleMs);
    }
    return new ClusteredVersion(lease, { ...deps, clonesFromStore: this.#clonesFromStore }, staleMs);
  }

  async write({ relativePath }: RepositoryName, signal: AbortSignal, caller?: Caller): Promise<RepositoryWrite> {
    this.#checkWritable();
    const open = () => acquireToPush(relativePath, "receive", this.#deps, signal);
    const lease = await (this.#deps.tracer?.step("open repository", {}, open) ?? open());
    return new ClusteredWrite(lease, this.#writeDeps(caller));
  }

  async draft({ relativePath }: RepositoryName, options: DraftOptions, signal: AbortSignal, caller?: Caller): Promise<RepositoryWrite> {
    const { storage, cache } = this.#deps;
    checkHookFiles(options.hooks ?? []);
    const lease = await cache.acquireGeneration(await storage.draft(relativePath, options, signal), signal);
    return new ClusteredDraft(lease, options, { ...this.#writeDeps(caller), customHooks: this.customHooks });
  }

  #writeDeps(caller: Caller | undefined): ClusteredWriteDeps {
    return {
      ...this.#deps,
      storageName: this.#options.storageName,
      joint: this.#joint,
      releasing: this.#releasing,
      pushHooks: this.#pushHooks,
      onCommitted: this.#onCommitted,
      caller,
    };
  }

  async exists({ relativePath }: RepositoryName, signal: AbortSignal): Promise<boolean> {
    return (await this.#deps.storage.newest(relativePath, signal)) !== undefined;
  }

  async create({ relativePath }: RepositoryName, options: CreateOptions, signal: AbortSignal): Promise<void> {
    this.#deps.catalog.record(catalogEntry(await this.#deps.storage.create(relativePath, options, signal), 0));
  }

  async fork(source: RepositoryName, target: RepositoryName, options: ForkOptions, signal: AbortSignal): Promise<void> {
    this.#checkWritable();
    this.#note(await forkClustered(source.relativePath, target.relativePath, options, this.#deps, signal), Promise.resolve());
  }

  async setHead({ relativePath }: RepositoryName, head: ByteString, signal: AbortSignal): Promise<void> {
    const generation = await this.#deps.storage.setHead(relativePath, head, signal);
    this.#note(generation, Promise.resolve());
  }

  async setSymbolicRef(
    { relativePath }: RepositoryName,
    ref: ByteString,
    target: ByteString | undefined,
    signal: AbortSignal,
  ): Promise<void> {
    this.#note(await this.#deps.storage.setSymbolicRef(relativePath, ref, target, signal), Promise.resolve());
  }

  async optimize({ relativePath }: RepositoryName, options: { readonly all: boolean }, signal: AbortSignal): Promise<void> {
    this.#checkWritable();
    await this.#deps.optimize(relativePath, options, signal);
  }

  async prune({ relativePath }: RepositoryName, signal: AbortSignal): Promise<void> {
    this.#checkWritable();
    await this.#deps.prune(relativePath, signal, "old");
  }

  async remove({ relativePath }: RepositoryName, signal: AbortSignal): Promise<void> {
    const { repoId, n } = await this.#deps.storage.remove(relativePath, signal);
    this.#deps.catalog.recordRemoved(relativePath, repoId, n);
  }

  /**
   * Removes a repository if its time is up. Returns its id, or undefined if it was not removed. Errors: `store_refuses_writes`, `outcome_unknown`,
   * `store_unavailable`.
   */
  async removeExpired(path: string, signal: AbortSignal): Promise<string | undefined> {
    const { storage, catalog } = this.#deps;
    const live = await storage.newest(path, signal);
    const removed = live && (await storage.removeExpired(path, signal));
    const newest = removed ?? live ?? (await storage.history(path, { limit: 1 }, signal))[0]?.generation;
    // Where there was nothing to remove, the catalog was behind.
    if (newest?.state === "live") this.#note(newest, Promise.resolve());
    else if (newest) catalog.recordRemoved(path, newest.repoId, newest.n);
    return removed?.repoId;
  }

  async list(query: CatalogQuery, signal: AbortSignal, caller?: CatalogCaller): Promise<readonly RepositoryInfo[]> {
    checkSharedCatalog(this.#deps);
    return await this.#deps.catalog.list(query, signal, caller);
  }

  openToken(given: readonly string[]): CatalogToken | undefined {
    return this.#deps.catalog.openToken(given);
  }

  async settle({ relativePath }: RepositoryName, token: CatalogToken, signal: AbortSignal): Promise<void> {
    await this.#notes.ended(relativePath, signal);
    await this.#deps.catalog.settle(relativePath, token, signal);
  }

  /** Tells hooks of pushes that they have not heard of, until `signal` aborts. Never rejects. */
  async tellHooks(signal: AbortSignal): Promise<void> {
    if (this.#deps.hooks.areConfigured || this.#deps.storedHooksDir !== undefined) await this.#pushHooks.run(signal);
  }

  /** Cancels the notes that still run. The reconciler later brings the catalog in line with the store. */
  async [Symbol.asyncDispose](): Promise<void> {
    await this.#joint[Symbol.asyncDispose]();
    await this.#pushHooks[Symbol.asyncDispose]();
    await this.#releasing.settled();
    this.#stop.abort(new CodedError("cancelled", "the node is stopping"));
    await this.#notes[Symbol.asyncDispose]();
  }

  /** Refuses a push early, before the client sends its pack, if the store takes no writes. */
  #checkWritable(): void {
    const { state, message } = this.#deps.storage.health;
    if (state !== "read_only") return;
    throw new CodedError("store_refuses_writes", "the object store does not accept writes", { storeAnswer: message });
  }

  readonly #onCommitted = (generation: Generation, kept: Promise<unknown>): void => {
    // Whoever compacts the repository then finds its packs in the cache.
    void kept.then(() => this.#deps.onUsed(generation));
    this.#note(generation, kept);
  };

  /**
   * Notes a committed generation in the catalog once the cache has its pack. Reading the refs then downloads nothing.
   */
  #note(generation: Generation, kept: Promise<unknown>): void {
    const record = async () => {
      await kept;
      using deadline = startDeadline(this.#deps.clock, recordTimeoutMs, this.#stop.signal);
      await using lease = await this.#deps.cache.acquireGeneration(generation, deadline.signal);
      this.#deps.catalog.record(catalogEntry(generation, lease.refs.size));
    };
    this.#notes.add(generation.path, record());
  }
}

/** Adds the configuration key to the message, so that the operator knows what to change. */
function nameKey(message: string): string {
  return message.includes("database.url") ? message : `${message}; see database.url`;
}
