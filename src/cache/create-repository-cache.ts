import { rm } from "node:fs/promises";
import { join } from "node:path";
import { CodedError, linkSignals, makeDir, randomHex, sharedAbortController } from "../base/index.ts";
import type { Logger, Metrics, Tracer } from "../observability/index.ts";
import type { LocalPack } from "../refs/index.ts";
import type { Generation, Pack, RepositoryStorage } from "../storage/index.ts";
import type { TaskDeps } from "../tasks/index.ts";
import { adoptFile, adoptPack } from "./adopt-packs.ts";
import { ArtifactCache } from "./artifact-cache.ts";
import { CacheDisk, type DiskSpace } from "./cache-disk.ts";
import { type CacheMetrics, cacheMetrics } from "./cache-metrics.ts";
import { CachedRefTables } from "./cached-ref-tables.ts";
import { diskFull, isDiskFull } from "./fs-errors.ts";
import { packArtifacts } from "./hydrate.ts";
import { PersistedOnlyCopies } from "./only-copies.ts";
import { PackLineages } from "./pack-lineages.ts";
import { Pin } from "./pin.ts";
import { PinnedDirs } from "./pinned-dirs.ts";
import { purgeArtifacts } from "./purge-artifacts.ts";
import type { CachePurge, LocalRepositoryCache, VersionPin } from "./repository-cache.ts";
import { Trash } from "./trash.ts";

export interface RepositoryCacheOptions {
  /** The cache's own directory. It may be deleted at any time, also while the node runs. */
  readonly dir: string;
  /** Total size of cached artifacts. Artifacts that running calls need, and repositories larger than this, stay beyond it. Default 10 GiB. */
  readonly maxBytes: number;
  /** Bytes of the disk that the cache leaves free. Default 256 MiB. */
  readonly minFreeBytes: number;
  /** Downloads that run in parallel. Default 16. */
  readonly maxFills: number;
  /** Maximum fills of packs, and likewise of ref tables, that go on although all their callers have left. Default 64. */
  readonly maxDetachedFills: number;
  /** Maximum cached git directories, and likewise object directories, of repositories that no call reads. Default 10,000. */
  readonly maxIdleDirs: number;
}

const defaultRepositoryCacheOptions: Omit<RepositoryCacheOptions, "dir"> = {
  maxBytes: 10 * 1024 ** 3,
  minFreeBytes: 256 * 1024 ** 2,
  maxFills: 16,
  maxDetachedFills: 64,
  maxIdleDirs: 10_000,
};

export interface RepositoryCacheDeps extends TaskDeps {
  readonly storage: Pick<RepositoryStorage, "newest" | "refTable" | "fetchArtifact">;
  readonly metrics: Metrics;
  readonly tracer?: Tracer | undefined;
  /** Size and free space of the disk that holds `path`. Default: `statfs`. */
  readonly diskSpace?: (path: string) => Promise<DiskSpace>;
}

/** How many generations `acquire` tries if each one is superseded and loses its artifacts while it is read. */
const maxLookups = 5;

/**
 * Opens the cache in `options.dir`, which no other process may use. Keeps the artifacts of an earlier process, and removes
 * everything that was derived from them. Errors: `bad_config` if the directory cannot be used.
 */
export async function createRepositoryCache(
  options: Partial<RepositoryCacheOptions> & Pick<RepositoryCacheOptions, "dir">,
  deps: RepositoryCacheDeps,
): Promise<LocalRepositoryCache> {
  const cache = new DiskRepositoryCache({ ...defaultRepositoryCacheOptions, ...options }, deps);
  await cache.open();
  return cache;
}

class DiskRepositoryCache implements LocalRepositoryCache {
  readonly onlyCopies: PersistedOnlyCopies;
  readonly refTables: CachedRefTables;
  readonly #dir: string;
  readonly #deps: RepositoryCacheDeps;
  readonly #logger: Logger;
  readonly #metrics: CacheMetrics;
  readonly #trash: Trash;
  readonly #disk: CacheDisk;
  readonly #artifacts: ArtifactCache;
  readonly #objectDirs: PinnedDirs;
  readonly #gitDirs: PinnedDirs;
  readonly #lines = new PackLineages();
  readonly #quarantines = new Set<string>();
  readonly #stop = sharedAbortController();

  constructor(options: RepositoryCacheOptions, deps: RepositoryCacheDeps) {
    this.#dir = options.dir;
    this.#deps = deps;
    this.#logger = deps.logger.child({ part: "cache" });
    this.#metrics = cacheMetrics(deps.metrics, () => this.sizeBytes);
    this.#trash = new Trash({ dir: join(options.dir, "tmp") }, { logger: this.#logger, tasks: deps.tasks });
    this.#disk = new CacheDisk(options, { logger: this.#logger, trash: this.#trash, diskSpace: deps.diskSpace });
    const dirs = (name: string, maxDetachedFills: number, onRemoved?: (dir: Parameters<ArtifactCache["release"]>[0]) => void) =>
      new PinnedDirs(
        { dir: join(options.dir, name), maxIdle: options.maxIdleDirs, maxDetachedFills },
        { trash: this.#trash, random: deps.random, tasks: deps.tasks, stopped: this.#stop.signal, ...(onRemoved ? { onRemoved } : {}) },
      );
    this.#objectDirs = dirs("objects", options.maxDetachedFills, (dir) => this.#artifacts.release(dir));
    // Building a git directory reads ref tables that only its callers keep open.
    this.#gitDirs = dirs("snapshots", 0);
    this.onlyCopies = new PersistedOnlyCopies(join(options.dir, "only-copies"), { artifacts: () => this.#artifacts, trash: this.#trash });
    this.#artifacts = new ArtifactCache(
      { ...options, dir: join(options.dir, "artifacts"), stampsDir: join(options.dir, "verified") },
      {
        storage: deps.storage,
        clock: deps.clock,
        random: deps.random,
        tasks: deps.tasks,
        logger: this.#logger,
        metrics: this.#metrics,
        tracer: deps.tracer,
        trash: this.#trash,
        disk: this.#disk,
        stopped: this.#stop.signal,
        isOnlyCopy: (name) => this.onlyCopies.has(name),
        // Git directories hold copies of refs, and forks share tables, so any of them may have the damage.
        onDamaged: (name) => {
          if (name.endsWith(".refs")) this.#gitDirs.retireAll();
        },
        retire: (dir) => {
          if (!this.refTables.retire(dir)) this.#objectDirs.retire(dir);
        },
      },
    );
    this.refTables = new CachedRefTables(options, { artifacts: this.#artifacts, trash: this.#trash, logger: this.#logger });
  }

  async open(): Promise<void> {
    try {
      for (const name of ["tmp", "objects", "snapshots", "quarantine"]) await rm(join(this.#dir, name), { recursive: true, force: true });
      await this.onlyCopies.load();
      // Before anything is written: on a full disk the cache must know the files that it can evict.
      await this.#artifacts.load();
      await makeDir(join(this.#dir, "tmp"));
    } catch (error) {
      // A full disk may have free space later, and the node can work without a cache until then.
      if (isDiskFull(error)) this.#logger.warn("the cache's disk is full", { error });
      else
        throw new CodedError(
          "bad_config",
          "the directory of the cache cannot be used",
          { key: "cache.dir", dir: this.#dir },
          { cause: error },
        );
    }
  }

  get sizeBytes(): number {
    return this.#artifacts.sizeBytes;
  }

  async checkHealth(): Promise<string> {
    return await this.#disk.checkHealth(await this.#artifacts.diskBytes());
  }

  async acquire(path: string, signal: AbortSignal): Promise<Pin> {
    let last: { generation: Generation; error: unknown } | undefined;
    for (let lookup = 0; ; lookup++) {
      const generation = await this.#deps.storage.newest(path, signal);
      if (!generation) throw new CodedError("repository_not_found", "repository not found", { relativePath: path });
      if (last?.generation.digest === generation.digest) this.#alarm(generation, last.error);
      if (last && (last.generation.digest === generation.digest || lookup >= maxLookups)) throw last.error;
      try {
        return await this.acquireGeneration(generation, signal);
      } catch (error) {
        // The generation was superseded while it was read, and its artifacts were deleted. The newest one names others.
        if (!CodedError.is(error, "artifact_missing")) throw error;
        last = { generation, error };
      }
    }
  }

  async acquireGeneration(generation: Generation, signal: AbortSignal): Promise<Pin> {
    this.#stop.signal.throwIfAborted();
    this.#artifacts.noteGeneration(generation);
    const packsKey = this.#lines.keyOf(generation);
    using linked = linkSignals(signal, this.#stop.signal);
    const refTable = await this.#deps.storage.refTable(generation, linked.signal);
    return new Pin(
      { generation, refTable, packsKey, stopped: this.#stop.signal },
      {
        artifacts: this.#artifacts,
        objectDirs: this.#objectDirs,
        gitDirs: this.#gitDirs,
        metrics: this.#metrics,
        onMissing: (error, callerSignal) => this.#explainMissing(generation, error, callerSignal),
      },
    );
  }

  async fill(path: string, signal: AbortSignal, maxBytes = Number.POSITIVE_INFINITY): Promise<number> {
    await using pin = await this.acquire(path, signal);
    const missingBytes = this.#artifacts.missingBytes(packArtifacts(pin.generation));
    if (missingBytes > maxBytes) {
      throw new CodedError("limit_exceeded", "the missing packs exceed the prefetch's cache budget", { missingBytes, maxBytes });
    }
    await pin.snapshot(signal);
    // A node that follows each compaction would otherwise fill its cache with replaced packs.
    this.#artifacts.drop(this.#lines.takeReplaced(pin.generation.repoId));
    return pin.fetchedBytes;
  }

  async quarantine(neededBytes = 0): Promise<{ readonly dir: string } & AsyncDisposable> {
    this.#stop.signal.throwIfAborted();
    if (neededBytes > 0) await this.#artifacts.ensureFreeSpace(neededBytes, this.#stop.signal);
    const dir = join(this.#dir, "quarantine", randomHex(this.#deps.random, 12));
    await makeDir(dir, 0o700).catch((error: unknown) => {
      throw isDiskFull(error) ? diskFull({}, error) : error;
    });
    this.#quarantines.add(dir);
    return {
      dir,
      [Symbol.asyncDispose]: async () => {
        if (this.#quarantines.delete(dir)) this.#trash.discard(dir);
      },
    };
  }

  async adopt(generation: Generation, packs: readonly LocalPack[], commitGraphFile?: string): Promise<number> {
    let adopted = 0;
    this.#artifacts.noteGeneration(generation);
    await adoptFile(this.#artifacts, generation.commitGraph, commitGraphFile).catch(() => {});
    for (const pack of packs) {
      try {
        if (await adoptPack(this.#artifacts, generation, pack)) adopted++;
      } catch (error) {
        // The next read downloads the pack instead.
        this.#logger.warn("cannot cache a pushed pack", { error, repoId: generation.repoId, n: generation.n });
      }
    }
    this.#metrics.adopted.add(adopted);
    this.#artifacts.trim();
    return adopted;
  }

  discard(packs: readonly Pack[]): void {
    this.#artifacts.drop(packArtifacts({ packs, commitGraph: undefined }));
  }

  purge(purge: CachePurge, signal: AbortSignal): Promise<number> {
    const deps = {
      artifacts: this.#artifacts,
      objectDirs: this.#objectDirs,
      refTables: this.refTables,
      trash: this.#trash,
      clock: this.#deps.clock,
    };
    return purgeArtifacts(join(this.#dir, "artifacts"), purge, deps, signal);
  }

  async reportDamage(pin: VersionPin, signal: AbortSignal, options = { maxComparedBytes: Infinity }): Promise<number> {
    const broken = pin instanceof Pin ? await pin.retireBrokenDirs() : 0;
    const artifacts = [...packArtifacts(pin.generation), ...pin.generation.refTables];
    const sizeBytes = artifacts.reduce((sum, artifact) => sum + artifact.sizeBytes, 0);
    return broken + (await this.#artifacts.verify(artifacts, sizeBytes <= options.maxComparedBytes, signal));
  }

  /** Stops running downloads and waits until discarded files are removed. Artifacts and partial downloads stay for the next start. */
  async [Symbol.asyncDispose](): Promise<void> {
    this.#stop.abort(new CodedError("node_unavailable", "the cache is closed"));
    for (const dir of this.#quarantines) this.#trash.discard(dir);
    this.#quarantines.clear();
    await Promise.all([this.#objectDirs.settled(), this.#gitDirs.settled()]);
    await this.#artifacts.closed();
    await this.#trash.settled();
  }

  /** Explains an artifact that the store does not have. In a superseded generation that is normal; in the newest one, data is lost. */
  async #explainMissing(generation: Generation, error: CodedError, signal: AbortSignal): Promise<CodedError> {
    const newest = await this.#deps.storage.newest(generation.path, signal);
    if (newest?.digest === generation.digest) {
      this.#alarm(generation, error);
      return error;
    }
    const fields = { ...error.fields, superseded: true };
    return new CodedError("artifact_missing", "the generation was superseded and its artifacts are gone", fields, { cause: error });
  }

  #alarm(generation: Generation, error: unknown): void {
    this.#logger.error("an artifact of a repository's newest generation is missing from the object store", {
      alarm: "artifact_missing",
      repoId: generation.repoId,
      relativePath: generation.path,
      n: generation.n,
      error,
    });
  }
}
