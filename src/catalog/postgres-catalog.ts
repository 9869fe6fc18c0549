import {
  abortable,
  CodedError,
  type Deferred,
  deferred,
  errnoOf,
  type Placement,
  sharedAbortController,
  startDeadline,
  zoneText,
} from "../base/index.ts";
import type { LoadBalancer, QueryOptions, StickKey } from "../db/index.ts";
import type { Counter, Metrics } from "../observability/index.ts";
import { PeriodicTask, type TaskDeps } from "../tasks/index.ts";
import type { Catalog, CatalogCaller, CatalogEntry, CatalogQuery, CatalogToken } from "./catalog.ts";
import { ChangeQueue } from "./change-queue.ts";
import { migrate } from "./migrate.ts";
import { type HotRepository, selectPlacements, writeHeat } from "./placement-rows.ts";
import { type PlacementChanges, Placements } from "./placements.ts";
import { type RecentRepository, selectRecentlyUsed, updateUses } from "./recent-use.ts";
import { type CatalogChange, removal, selectByPath, selectDatabaseId, selectExpired, selectPage, upsertChanges } from "./statements.ts";

export interface CatalogOptions {
  /**
   * Maximum number of paths with queued changes. Further changes are dropped and counted; the next comparison with the
   * object store restores them. Default 100000.
   */
  readonly maxPendingPaths: number;
  /** Changes written by one statement. Default 500. */
  readonly batchSize: number;
  /** Changes that come sooner after a write share the next one, unless a caller waits for them. Default 100 ms. */
  readonly writeIntervalMs: number;
  /** Delay before a failed write is retried. It doubles with each failure up to `maxRetryDelayMs`, with jitter. Default 100 ms. */
  readonly retryDelayMs: number;
  /** Default 10000 ms. */
  readonly maxRetryDelayMs: number;
  /**
   * Interval of health checks while there is nothing to write. A database that takes longer than this to respond is unhealthy. Default 5000
   * ms.
   */
  readonly healthIntervalMs: number;
  /** `list` waits this long for a database that is still starting. Default 20000 ms. */
  readonly startWaitMs: number;
  /** Time limit of a read. Default 2500 ms. */
  readonly readTimeoutMs: number;
  /** `createCatalog` waits this long for the schema, then returns without it. Default 5000 ms. */
  readonly startTimeoutMs: number;
  /** Disposing waits this long for queued changes. Default 2000 ms. */
  readonly closeTimeoutMs: number;
  /** Polling interval for repository placements. Default 5000 ms. */
  readonly placementIntervalMs: number;
}

const defaultCatalogOptions: CatalogOptions = {
  maxPendingPaths: 100_000,
  batchSize: 500,
  writeIntervalMs: 100,
  retryDelayMs: 100,
  maxRetryDelayMs: 10_000,
  healthIntervalMs: 5000,
  startWaitMs: 20_000,
  readTimeoutMs: 2500,
  startTimeoutMs: 5000,
  closeTimeoutMs: 2000,
  placementIntervalMs: 5000,
};

/** The catalog's database. It may open long after the node has begun to serve, or never. */
export interface CatalogDatabase {
  /** Undefined until it is open. */
  readonly balancer: LoadBalancer | undefined;
  /** Why it is not open. */
  readonly problem: string;
  /** Resolves when the first attempt to open it has ended, or if there is none to open. Default: it has. */
  readonly tried?: Promise<void>;
  /** Errors: the signal's reason. */
  whenOpen(signal: AbortSignal): Promise<LoadBalancer>;
}

/** The caller closes the database. Changes wait until it is open. */
export interface CatalogDeps extends TaskDeps {
  readonly database: CatalogDatabase;
  readonly metrics: Metrics;
}

/** Maximum placements that a node caches in memory. */
const maxPlacements = 200_000;
/** A use is noted again after this time, so that reads of a repository cost the database next to nothing. */
const useGranularityMs = 3_600_000;

const listKey: StickKey = ["catalog", "list"];
const pathKey = (path: string): StickKey => ({ namespace: "repository", id: path, hashId: true });

/** The catalog on a load balancer. The caller waits for reads; writes and migrations run in the background. */
class PostgresCatalog implements Catalog {
  readonly #options: CatalogOptions;
  readonly #deps: CatalogDeps;
  readonly #queue: ChangeQueue;
  readonly #placements: Placements;
  readonly #changes: Counter;
  readonly #stop = sharedAbortController();
  readonly #writer: PeriodicTask;
  readonly #stopped: Promise<unknown>;
  #health = { ok: false, message: "not checked yet" };
  readonly #migrated = deferred();
  /** Resolves when the database has first responded, or failed to. */
  readonly #started = deferred();
  #isStarting = true;
  #schemaReady = false;
  #databaseId: string | undefined;
  /** Resolves after the next write, or when the database becomes unhealthy. */
  #written = deferred();
  #flushed: Deferred | undefined;
  #writtenAtMs = Number.NEGATIVE_INFINITY;
  /** Whether a caller waits for the next write. */
  #isUrgent = false;

  constructor(options: CatalogOptions, deps: CatalogDeps) {
    this.#options = options;
    this.#deps = deps;
    this.#queue = new ChangeQueue(options.maxPendingPaths);
    this.#placements = new Placements(
      { intervalMs: options.placementIntervalMs, maxKnown: maxPlacements },
      { ...deps, read: (limit, signal) => this.#readPlacements(limit, signal) },
    );
    this.#changes = deps.metrics.counter("gitaly_cluster_catalog_changes_total", "Catalog changes by result", ["result"]);
    deps.metrics.gauge("gitaly_cluster_catalog_pending", "Catalog changes waiting to be written", [], (gauge) =>
      gauge.set(this.#queue.size),
    );
    const { signal } = this.#stop;
    void Promise.resolve(deps.database.tried).then(() => deps.database.balancer ?? this.#endStart());
    this.#writer = new PeriodicTask(
      {
        name: "catalog_writer",
        work: (limited) => this.#writeOrCheck(limited),
        intervalMs: () => this.#pauseMs(),
        firstDelayMs: 0,
        retry: { firstMs: 2 * options.retryDelayMs, maxMs: options.maxRetryDelayMs },
        failureLog: { message: "catalog database unavailable; changes stay queued" },
      },
      deps,
    );
    this.#stopped = Promise.allSettled([
      deps.database.whenOpen(signal).then(() => this.#writer.run(signal)),
      abortable(this.#migrated.promise, signal).then(() => this.#placements.task.run(signal)),
    ]);
  }

  get health(): { readonly ok: boolean; readonly message: string } {
    return this.#deps.database.balancer ? this.#health : { ok: false, message: this.#deps.database.problem };
  }

  get databaseId(): string | undefined {
    return this.#databaseId;
  }

  record(entry: CatalogEntry): void {
    this.#enqueue({ ...entry, removed: false });
  }

  recordRemoved(path: string, repoId: string, generation: number): void {
    this.#enqueue(removal({ path, repoId, generation, createdAtMs: 0, updatedAtMs: this.#deps.clock.now() }));
  }

  async find(path: string, signal: AbortSignal, caller: CatalogCaller = {}): Promise<CatalogEntry | undefined> {
    const work = (signal: AbortSignal) => selectByPath(this.#balancer, path, optionsOf(caller, signal));
    return await this.#read(pathKey(path), caller, work, signal);
  }

  async list(query: CatalogQuery, signal: AbortSignal, caller: CatalogCaller = {}): Promise<readonly CatalogEntry[]> {
    if (!Number.isInteger(query.limit) || query.limit < 1 || query.limit > 1000) {
      throw new CodedError("invalid_argument", "limit must be between 1 and 1000", { limit: query.limit });
    }
    // PostgreSQL refuses such a text, which would look like an unavailable database.
    if (`${query.prefix}${query.after}`.includes("\0")) throw new CodedError("invalid_argument", "paths have no NUL bytes");
    const work = (signal: AbortSignal) => selectPage(this.#balancer, query, optionsOf(caller, signal));
    await this.whenStarted(signal);
    return await this.#read(listKey, caller, work, signal);
  }

  async expired(nowMs: number, signal: AbortSignal): Promise<readonly string[]> {
    return await selectExpired(this.#balancer, nowMs, { signal });
  }

  async recentlyUsed(sinceMs: number, limit: number, signal: AbortSignal): Promise<readonly RecentRepository[]> {
    return await selectRecentlyUsed(this.#balancer, sinceMs, limit, { signal });
  }

  async noteUses(paths: readonly string[], signal: AbortSignal): Promise<void> {
    const nowMs = this.#deps.clock.now();
    await updateUses(this.#balancer, paths, { nowMs, outdatedMs: nowMs - useGranularityMs }, { signal });
  }

  openToken(given: readonly string[]): CatalogToken | undefined {
    return this.#deps.database.balancer?.openToken(given);
  }

  async awaitCatalogWrite(path: string, token: CatalogToken, signal: AbortSignal): Promise<void> {
    while (this.#health.ok && this.#queue.has(path) && !signal.aborted) {
      this.#hurry();
      await abortable(this.#written.promise, signal).catch(() => {});
    }
    await this.#deps.database.balancer?.stickToken(token, { known: !signal.aborted && !this.#queue.has(path) });
  }

  placementOf(path: string): Placement {
    return this.#placements.of(path);
  }

  onPlacementChanges(listener: (changes: PlacementChanges) => void): Disposable {
    return this.#placements.onChanges(listener);
  }

  async noteHeat(node: string, hot: readonly HotRepository[], validMs: number, signal: AbortSignal): Promise<void> {
    const database = this.#balancer;
    await database.session({ stick: [listKey] }, () => writeHeat(database, { node, hot, validMs }, { signal }));
    this.#placements.refresh();
  }

  async flush(signal: AbortSignal): Promise<void> {
    signal.throwIfAborted();
    if (this.#queue.size === 0) return;
    this.#flushed ??= deferred();
    this.#hurry();
    await abortable(this.#flushed.promise, signal);
  }

  /** Resolves when the schema is ready, or after `ms`. */
  async ready(ms: number): Promise<void> {
    using deadline = startDeadline(this.#deps.clock, ms);
    await abortable(this.#migrated.promise, deadline.signal).catch(() => {});
  }

  async [Symbol.asyncDispose](): Promise<void> {
    if (!this.#stop.signal.aborted) {
      using deadline = startDeadline(this.#deps.clock, this.#deps.database.balancer ? this.#options.closeTimeoutMs : 0);
      await this.flush(deadline.signal).catch(() =>
        this.#deps.logger.warn("catalog changes were not written", { pending: this.#queue.size }),
      );
      this.#endStart();
      this.#stop.abort(new CodedError("node_unavailable", "the catalog is closed"));
    }
    await this.#stopped;
  }

  get #balancer(): LoadBalancer {
    const { balancer, problem } = this.#deps.database;
    if (balancer) return balancer;
    throw new CodedError("database_unavailable", "the catalog has no database", { reason: problem }, { retryAfterMs: 1000 });
  }

  async whenStarted(signal: AbortSignal): Promise<void> {
    if (!this.#isStarting) return;
    using deadline = startDeadline(this.#deps.clock, this.#options.startWaitMs, signal);
    await abortable(this.#started.promise, deadline.signal).catch(() => signal.throwIfAborted());
  }

  #endStart(): void {
    this.#isStarting = false;
    this.#started.resolve();
  }

  #hurry(): void {
    this.#isUrgent = true;
    this.#scheduleWrite();
  }

  /** A writer that is running computes its pause when it ends. */
  #scheduleWrite(): void {
    if (!this.#writer.isRunning) this.#writer.wake(this.#pauseMs());
  }

  /** The time until the next write is due, or without changes the next health check. */
  #pauseMs(): number {
    const { batchSize, writeIntervalMs, healthIntervalMs } = this.#options;
    if (this.#queue.size === 0) return healthIntervalMs;
    if (this.#isUrgent || this.#flushed || this.#queue.size >= batchSize) return 0;
    return Math.max(0, this.#writtenAtMs + writeIntervalMs - this.#deps.clock.monotonic());
  }

  #enqueue(change: CatalogChange): void {
    if (!this.#queue.add(change)) {
      this.#changes.add(1, { result: "dropped" });
      this.#deps.logger.error("catalog change dropped: the queue is full", { pending: this.#queue.size });
    }
    this.#scheduleWrite();
  }

  async #readPlacements(limit: number, signal: AbortSignal): Promise<ReadonlyMap<string, Placement>> {
    return await this.#read(listKey, {}, (limited) => selectPlacements(this.#balancer, limit, { signal: limited }), signal);
  }

  #isPlaced({ path, removed, replicas, placement }: CatalogChange): boolean {
    const known = this.#placements.of(path);
    return removed || (known.replicas === replicas && zoneText(known) === placement);
  }

  async #read<T>(key: StickKey, { token }: CatalogCaller, work: (signal: AbortSignal) => Promise<T>, signal: AbortSignal): Promise<T> {
    const read = (signal: AbortSignal) => this.#balancer.session({ stick: [key], ...(token && { token }) }, () => work(signal));
    try {
      return await this.#withTimeout(this.#options.readTimeoutMs, read, signal);
    } catch (error) {
      if (signal.aborted || CodedError.is(error)) throw error;
      if (schemaIsMissing(error)) this.#schemaReady = false;
      throw new CodedError("database_unavailable", "the catalog's database is unavailable", {}, { cause: error, retryAfterMs: 1000 });
    }
  }

  async #writeOrCheck(signal: AbortSignal): Promise<void> {
    try {
      await this.#step(signal);
      this.#health = { ok: true, message: "" };
    } catch (error) {
      if (schemaIsMissing(error)) this.#schemaReady = false;
      this.#health = { ok: false, message: error instanceof Error ? error.message : "unknown" };
      this.#progress();
      throw error;
    } finally {
      this.#endStart();
    }
  }

  async #step(signal: AbortSignal): Promise<void> {
    const database = this.#balancer;
    if (!this.#schemaReady) {
      const versions = await this.#watched(() => migrate(database, signal));
      if (versions.length > 0) this.#deps.logger.info("catalog schema migrated", { versions });
      await this.#watched(() => this.#readId(signal));
      this.#schemaReady = true;
      this.#health = { ok: true, message: "" };
      this.#migrated.resolve();
    }
    const batch = this.#queue.peek(this.#options.batchSize);
    // Reading the id doubles as the health check.
    if (batch.length === 0) await this.#withTimeout(this.#options.healthIntervalMs, (limited) => this.#readId(limited), signal);
    else await this.#write(batch, signal);
    if (this.#queue.size === 0) {
      this.#flushed?.resolve();
      this.#flushed = undefined;
    }
  }

  async #write(batch: readonly CatalogChange[], signal: AbortSignal): Promise<void> {
    const database = this.#balancer;
    try {
      const stick = [listKey, ...batch.map((change) => pathKey(change.path))];
      await this.#watched(() => database.session({ stick }, () => upsertChanges(database, batch, signal)));
      this.#changes.add(batch.length, { result: "written" });
    } catch (error) {
      if (!isRefused(error)) throw error;
      if (batch.length > 1) {
        // One of the changes is at fault. Written one by one, it cannot block the others.
        for (const change of batch) await this.#write([change], signal);
        return;
      }
      this.#changes.add(1, { result: "refused" });
      this.#deps.logger.error("catalog change refused by the database", { path: batch[0]?.path, error });
    }
    this.#queue.done(batch);
    if (!batch.every((change) => this.#isPlaced(change))) this.#placements.refresh();
    this.#writtenAtMs = this.#deps.clock.monotonic();
    this.#isUrgent = false;
    this.#progress();
  }

  async #readId(signal: AbortSignal): Promise<void> {
    const database = this.#balancer;
    this.#databaseId = await database.usePrimary(() => selectDatabaseId(database, { signal }));
  }

  /** Reports unhealthy if `work` takes longer than `healthIntervalMs`. */
  async #watched<T>(work: () => Promise<T>): Promise<T> {
    const { healthIntervalMs } = this.#options;
    using _timer = this.#deps.clock.timer(healthIntervalMs, () => {
      this.#health = { ok: false, message: `the catalog's database has not responded for ${healthIntervalMs} ms` };
      this.#endStart();
      this.#progress();
    });
    return await work();
  }

  /** Errors: `database_unavailable` after `ms`. */
  async #withTimeout<T>(ms: number, work: (signal: AbortSignal) => Promise<T>, signal: AbortSignal): Promise<T> {
    using deadline = startDeadline(this.#deps.clock, ms, signal);
    try {
      return await abortable(work(deadline.signal), deadline.signal);
    } catch (error) {
      if (signal.aborted || !deadline.signal.aborted) throw error;
      const message = "the catalog's database timed out";
      throw new CodedError("database_unavailable", message, { afterMs: ms }, { cause: error, retryAfterMs: 1000 });
    }
  }

  /** Wakes callers that wait for a write. */
  #progress(): void {
    this.#written.resolve();
    this.#written = deferred();
  }
}

function optionsOf({ maxStalenessMs }: CatalogCaller, signal: AbortSignal): QueryOptions {
  return { signal, ...(maxStalenessMs === undefined ? {} : { maxStalenessMs }) };
}

/** Whether the data itself causes the error, so that a retry cannot help. */
function isRefused(error: unknown): boolean {
  return !CodedError.is(error) && /^(22|23)/.test(errnoOf(error) ?? "");
}

/** Whether the schema, a table or a column is missing because the database was recreated. */
function schemaIsMissing(error: unknown): boolean {
  return ["3F000", "42P01", "42703"].includes(errnoOf(error) ?? "");
}

/** Opens the catalog. Resolves even if the database is down: the schema and queued changes are written as soon as it responds. */
export async function createCatalog(options: Partial<CatalogOptions>, deps: CatalogDeps): Promise<Catalog> {
  const complete = { ...defaultCatalogOptions, ...options };
  const catalog = new PostgresCatalog(complete, deps);
  if (complete.startTimeoutMs > 0) await catalog.ready(complete.startTimeoutMs);
  return catalog;
}
