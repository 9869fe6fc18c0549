import { access, constants } from "node:fs/promises";
import { join } from "node:path";
import { LRUCache } from "lru-cache";
import {
  abortable,
  type ByteString,
  type Caller,
  CodedError,
  type RepositoryName,
  randomHex,
  sharedAbortController,
  startDeadline,
  toByteString,
  unknownCaller,
} from "../../base/index.ts";
import type { PushHooks, PushHooksDeps } from "../../hooks/index.ts";
import { checkRefsDigest, isRefName, type ProtectionChange, type RefUpdate } from "../../refs/index.ts";
import { PeriodicTask, TaskTracker } from "../../tasks/index.ts";
import { type CustomHooks, checkHookFiles } from "../custom-hooks/custom-hooks.ts";
import { isObjectPool, type ObjectPools } from "../object-pools.ts";
import { QuarantineRegistry, withPush } from "../quarantine-registry.ts";
import type {
  CreateOptions,
  ForkOptions,
  OpenOptions,
  Repositories,
  RepositoryCheck,
  RepositoryQuery,
  RepositoryWrite,
  StorageStatus,
} from "../repositories.ts";
import type { RepositoryInfo, RepositoryVersion } from "../repository-version.ts";
import { ConfigReader } from "./config-reader.ts";
import type { DiskAccess, FoundRepository } from "./disk-access.ts";
import { diskCustomHooks } from "./disk-custom-hooks.ts";
import { readFailure, writeFailure } from "./disk-error.ts";
import { DiskHousekeeping } from "./disk-housekeeping.ts";
import { diskObjectPools, unlinkMembers } from "./disk-object-pools.ts";
import { DiskRepository, type DiskView } from "./disk-repository.ts";
import { missingParts } from "./is-repository.ts";
import { KeyedMutex } from "./keyed-mutex.ts";
import { listRepositories } from "./list-repositories.ts";
import { setProtection } from "./protection-config.ts";
import { createRepository, removeRepository, sweepDrafts } from "./repository-lifecycle.ts";
import { standaloneHooks } from "./standalone-hooks.ts";
import { StandaloneVersion } from "./standalone-version.ts";
import { type StandaloneStorage, StorageDirectory } from "./storage-directory.ts";
import { forkStandalone } from "./write/fork.ts";
import { markHeadChosen, writeHead } from "./write/head-file.ts";
import type { PushPolicyDeps } from "./write/push-policy.ts";
import { finishAtomicPush, recoverRefUpdates } from "./write/recover.ts";
import { moveTarget } from "./write/ref-move.ts";
import { setSymbolicRef } from "./write/set-symbolic-ref.ts";
import { StandaloneDraft, type StandaloneDraftOptions } from "./write/standalone-draft.ts";
import { StandaloneWrite } from "./write/standalone-write.ts";

export interface StandaloneRepositoriesOptions {
  /** At least one. Names differ, and no path lies inside another. */
  readonly storages: readonly StandaloneStorage[];
}

export type StandaloneRepositoriesDeps = PushPolicyDeps & Omit<PushHooksDeps, "repositories">;

/** Number of repositories whose parsed refs are cached. Each needs about as much memory as its `packed-refs`. */
const maxCachedRepositories = 500;
/** Interval between checks of the directories. */
const watchIntervalMs = 10_000;
const sweepIntervalMs = 3_600_000;
/** How long a stopping node waits for the deletion of removed repositories. */
const stopTimeoutMs = 5000;

/** Bare repositories in directories on this machine's disks. Other programs may read and write them at any time. */
export class StandaloneRepositories implements Repositories, AsyncDisposable {
  readonly customHooks: CustomHooks;
  readonly objectPools: ObjectPools;
  readonly #storages: readonly StorageDirectory[];
  readonly #deps: StandaloneRepositoriesDeps;
  readonly #configs: ConfigReader;
  readonly #repositories = new LRUCache<string, DiskRepository>({ max: maxCachedRepositories });
  readonly #moving = new KeyedMutex();
  readonly #quarantines = new QuarantineRegistry();
  readonly #pushHooks: PushHooks;
  readonly #housekeeping: DiskHousekeeping;
  readonly #stop = sharedAbortController();
  #stopped: Promise<unknown> = Promise.resolve();
  readonly #disk: DiskAccess = {
    find: async (name, signal) => {
      const found = await this.#find(name);
      await this.#readView(found.storage, found.repository, signal);
      return found;
    },
    change: async (name, work, signal) => {
      const found = await this.#disk.find(name, signal);
      found.storage.checkWriteable();
      await this.#writing(name, () => this.#housekeeping.exclusively(found.repository, () => work(found), signal));
    },
  };
  readonly #deletions: TaskTracker;

  constructor(options: StandaloneRepositoriesOptions, deps: StandaloneRepositoriesDeps) {
    this.#storages = options.storages.map((storage) => new StorageDirectory(storage, deps.random));
    this.#deps = { ...deps, logger: deps.logger.child({ part: "standalone" }) };
    this.#deletions = new TaskTracker("repository_deletion", deps);
    this.#configs = new ConfigReader(deps.git);
    this.#housekeeping = new DiskHousekeeping(deps);
    const find = async (name: RepositoryName) => (await this.#find(name)).repository;
    this.#pushHooks = standaloneHooks({ ...this.#deps, storages: this.#storages, find, quarantines: this.#quarantines });
    this.customHooks = diskCustomHooks(this.#disk, deps.random);
    this.objectPools = diskObjectPools(this.#disk);
  }

  /** Checks the directories and cleans up after a node that died. Call this first. Errors: `bad_config`, the signal's reason. */
  async prepare(signal: AbortSignal): Promise<void> {
    for (const storage of this.#storages) {
      signal.throwIfAborted();
      await storage.probe();
      if (!storage.status.readable)
        throw new CodedError("bad_config", "a storage cannot be used", { name: storage.name, problem: storage.error });
      if (!storage.status.writeable) this.#deps.logger.warn("a storage is not writable", { name: storage.name, problem: storage.error });
      else await recoverRefUpdates(storage, { ...this.#deps, finish: (path, updates) => this.#finish(storage, path, updates) });
    }
    const tasks = [
      new PeriodicTask({ name: "storage_sweep", intervalMs: sweepIntervalMs, firstDelayMs: 0, work: () => this.#sweep() }, this.#deps),
      new PeriodicTask({ name: "storage_check", intervalMs: watchIntervalMs, work: () => this.#probe() }, this.#deps),
      this.#pushHooks.task,
    ];
    this.#stopped = Promise.all(tasks.map((task) => task.run(this.#stop.signal)));
  }

  /** Standalone mode keeps no earlier generations. */
  get generations(): undefined {
    return undefined;
  }

  get storages(): readonly StorageStatus[] {
    return this.#storages.map(({ status }) => status);
  }

  get checks(): readonly RepositoryCheck[] {
    const storages = this.#storages.map(({ name, error }) => ({ name: `storage ${name}`, ok: error === "", message: error }));
    return [...storages, ...this.#pushHooks.backlog.checks];
  }

  async open(name: RepositoryName, signal: AbortSignal, options: OpenOptions = {}): Promise<RepositoryVersion> {
    const { storage, repository } = await this.#find(name);
    if (options.toWrite) storage.checkWriteable();
    const view = await this.#readView(storage, repository, signal);
    // Git shows the reason only if the refs are refused, not if the push itself is.
    if (options.toWrite) await this.#writing(name, () => access(join(repository.gitDir, "objects"), constants.W_OK));
    const { quarantine } = options;
    const seen = quarantine ? { ...view, ...withPush(view, this.#quarantines.find(name, quarantine)) } : view;
    return new StandaloneVersion(name, seen, this.#deps);
  }

  async write(name: RepositoryName, signal: AbortSignal, caller: Caller = unknownCaller): Promise<RepositoryWrite> {
    const { storage, repository } = await this.#find(name);
    storage.checkWriteable();
    const view = await this.#readView(storage, repository, signal);
    const quarantineDir = join(repository.gitDir, "objects", `tmp_objdir-incoming-${randomHex(this.#deps.random, 6)}`);
    const version = new StandaloneVersion(name, view, this.#deps);
    const target = { ...name, caller, repository, view, version, quarantineDir, journalDir: storage.journalDir };
    return await this.#writing(name, () =>
      StandaloneWrite.begin(target, { ...this.#deps, pushHooks: this.#pushHooks, moving: this.#moving }),
    );
  }

  async exists(name: RepositoryName): Promise<boolean> {
    const storage = this.#storage(name);
    if ((await missingParts(toByteString(await storage.locate(name.relativePath)))).length === 0) return true;
    await storage.checkMounted();
    return false;
  }

  /**
   * Returns the directory of a repository, for files that git does not know; undefined if there is no repository. With `toWrite`, fails if the
   * storage takes no writes. Errors: `store_refuses_writes`.
   */
  async locate(name: RepositoryName, toWrite: boolean): Promise<string | undefined> {
    const storage = this.#storage(name);
    if (toWrite) storage.checkWriteable();
    return (await this.exists(name)) ? await storage.locate(name.relativePath) : undefined;
  }

  async create(name: RepositoryName, options: CreateOptions): Promise<void> {
    const storage = await this.#storageToCreate(name, options);
    await this.#writing(name, () => createRepository(storage, name.relativePath, options, this.#deps));
  }

  async draft(
    name: RepositoryName,
    options: StandaloneDraftOptions,
    signal: AbortSignal,
    caller = unknownCaller,
  ): Promise<RepositoryWrite> {
    checkHookFiles(options.hooks ?? []);
    const storage = await this.#storageToCreate(name, options);
    const deps = { ...this.#deps, pushHooks: this.#pushHooks, moving: this.#moving, configs: this.#configs };
    return await this.#writing(name, () => StandaloneDraft.open({ storage, name, caller, options }, deps, signal));
  }

  async fork(source: RepositoryName, target: RepositoryName, options: ForkOptions, signal: AbortSignal): Promise<void> {
    checkNoExpiry(target, options);
    await using version = await this.open(source, signal);
    const lfsSourceDir = await this.locate(source, false);
    await forkStandalone(
      version,
      options,
      { draft: (own) => this.draft(target, { ...own, lfsSourceDir }, signal), git: this.#deps.git },
      signal,
    );
  }

  async setHead(name: RepositoryName, head: ByteString, signal: AbortSignal): Promise<void> {
    checkHead(name, head);
    const { storage, repository } = await this.#find(name);
    storage.checkWriteable();
    const target = await moveTarget(await this.#readView(storage, repository, signal), name.relativePath, storage.journalDir);
    const { gitDir } = repository;
    const change = async () => {
      await markHeadChosen(gitDir);
      await writeHead(target, head, this.#deps, signal);
    };
    await this.#writing(name, () => this.#moving.run(gitDir, change, signal));
  }

  async setSymbolicRef(name: RepositoryName, ref: ByteString, target: ByteString | undefined, signal: AbortSignal): Promise<void> {
    const { storage, repository } = await this.#find(name);
    storage.checkWriteable();
    const updaterTarget = {
      ...(await moveTarget(await this.#readView(storage, repository, signal), name.relativePath, storage.journalDir)),
      repository,
    };
    const change = () => setSymbolicRef(updaterTarget, { ref, target }, this.#deps, signal);
    await this.#writing(name, () => this.#moving.run(repository.gitDir, change, signal));
  }

  async setProtection(name: RepositoryName, change: ProtectionChange, signal: AbortSignal): Promise<void> {
    const { storage, repository } = await this.#find(name);
    storage.checkWriteable();
    const write = () => setProtection(repository, change, this.#deps.git, signal);
    await this.#writing(name, () => this.#moving.run(repository.gitDir, write, signal));
  }

  async optimize(name: RepositoryName, options: { readonly all: boolean }, signal: AbortSignal): Promise<void> {
    await this.#disk.change(name, ({ repository }) => this.#housekeeping.optimize(repository, options, signal), signal);
  }

  async prune(name: RepositoryName, signal: AbortSignal): Promise<void> {
    await this.#disk.change(name, ({ repository }) => this.#housekeeping.optimize(repository, { all: true, prunes: true }, signal), signal);
  }

  async remove(name: RepositoryName, signal: AbortSignal, _caller?: Caller, refsDigest?: string): Promise<void> {
    const { storage, repository } = await this.#find(name);
    storage.checkWriteable();
    const checkRefs = async () => {
      if (refsDigest !== undefined) await checkRefsDigest(await this.#readView(storage, repository, signal), refsDigest);
    };
    if (isObjectPool(name)) {
      await checkRefs();
      await unlinkMembers(this.objectPools, storage, name, signal);
    }
    const free = async () => {
      await checkRefs();
      return await removeRepository(storage, name.relativePath, this.#deps.random);
    };
    const deleteFiles = await this.#writing(name, () => this.#moving.run(repository.gitDir, free, signal));
    this.#repositories.delete(repository.gitDir);
    const warn = (error: unknown) => this.#deps.logger.warn("the files of a removed repository are deleted later", { ...name, error });
    this.#deletions.spawn(deleteFiles().catch(warn));
  }

  async list(query: RepositoryQuery, signal: AbortSignal): Promise<readonly RepositoryInfo[]> {
    const storage = this.#storage(query);
    await storage.checkMounted();
    const { storageName } = query;
    const found: RepositoryInfo[] = [];
    for await (const relativePath of listRepositories(storage.path, query, signal)) {
      try {
        await using version = await this.open({ storageName, relativePath }, signal);
        found.push(await version.info(signal));
      } catch (error) {
        signal.throwIfAborted();
        // The repository may have been removed meanwhile. A broken one must not make the whole listing fail.
        if (!CodedError.is(error, "repository_not_found")) this.#deps.logger.warn("a repository cannot be listed", { relativePath, error });
      }
      if (found.length >= query.limit) break;
    }
    return found;
  }

  openToken(): undefined {
    return undefined;
  }

  async awaitCatalogWrite(): Promise<void> {}

  async [Symbol.asyncDispose](): Promise<void> {
    this.#stop.abort(new CodedError("cancelled", "the node is stopping"));
    await this.#pushHooks[Symbol.asyncDispose]();
    // The next start of the node continues what takes longer.
    using deadline = startDeadline(this.#deps.clock, stopTimeoutMs);
    await abortable(Promise.all([this.#stopped, this.#deletions.settled()]), deadline.signal).catch(() => {});
  }

  async #finish(storage: StorageDirectory, relativePath: string, updates: readonly RefUpdate[]): Promise<void> {
    const name = { storageName: storage.name, relativePath };
    // Another program may have removed the repository since.
    if (!(await this.exists(name))) return;
    const { repository } = await this.#find(name);
    await finishAtomicPush(repository, { relativePath, journalDir: storage.journalDir }, updates, this.#deps);
  }

  #storage({ storageName }: Pick<RepositoryName, "storageName">): StorageDirectory {
    const storage = this.#storages.find(({ name }) => name === storageName);
    if (!storage) throw new CodedError("invalid_argument", "unknown storage", { storageName });
    return storage;
  }

  async #storageToCreate(name: RepositoryName, options: CreateOptions): Promise<StorageDirectory> {
    checkHead(name, options.head);
    checkNoExpiry(name, options);
    const storage = this.#storage(name);
    storage.checkWriteable();
    await storage.checkMounted();
    return storage;
  }

  async #find(name: RepositoryName): Promise<FoundRepository> {
    const storage = this.#storage(name);
    const gitDir = await storage.locate(name.relativePath);
    let repository = this.#repositories.get(gitDir);
    if (!repository) {
      repository = new DiskRepository(gitDir, name.relativePath, { ...this.#deps, configs: this.#configs });
      this.#repositories.set(gitDir, repository);
    }
    return { storage, repository };
  }

  async #readView(storage: StorageDirectory, repository: DiskRepository, signal: AbortSignal): Promise<DiskView> {
    try {
      return await repository.read(signal);
    } catch (error) {
      if (CodedError.is(error, "repository_not_found")) await storage.checkMounted();
      throw readFailure(error, { gitDir: repository.gitDir });
    }
  }

  async #writing<T>(name: RepositoryName, work: () => Promise<T>): Promise<T> {
    try {
      return await work();
    } catch (error) {
      throw writeFailure(error, { ...name });
    }
  }

  async #probe(): Promise<void> {
    for (const storage of this.#storages) await storage.probe();
  }

  async #sweep(): Promise<void> {
    const writeable = this.#storages.filter(({ status }) => status.writeable);
    const results = await Promise.allSettled(writeable.map((storage) => sweepDrafts(storage, this.#deps.clock)));
    for (const result of results) if (result.status === "rejected") throw result.reason;
  }
}

function checkHead({ relativePath }: RepositoryName, head: ByteString): void {
  if (!isRefName(head)) throw new CodedError("invalid_argument", "HEAD must name a reference below refs/", { relativePath });
}

/** Nothing would remove the repository: a standalone storage belongs to its operator. */
function checkNoExpiry({ relativePath }: RepositoryName, { expiresAtMs = 0 }: { readonly expiresAtMs?: number }): void {
  if (expiresAtMs === 0) return;
  throw new CodedError("failed_precondition", "repositories cannot expire in standalone mode; create it without an expiry", {
    relativePath,
  });
}
