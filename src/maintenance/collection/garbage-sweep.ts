import { CodedError, withJitter } from "../../base/index.ts";
import type { Counter, Metrics } from "../../observability/index.ts";
import type { ChangeMark, RepositoryStorage, SweepMarks } from "../../storage/index.ts";
import { PeriodicTask, type TaskDeps } from "../../tasks/index.ts";

export interface GarbageSweepOptions {
  /** Time between the starts of two sweeps, in milliseconds. */
  readonly intervalMs: number;
  /** Time between two visits of a pool that has no change mark, in milliseconds. */
  readonly fullPassIntervalMs: number;
}

export interface GarbageSweepDeps extends TaskDeps {
  readonly storage: Pick<RepositoryStorage, "pools" | "sweepPool" | "addChecksums">;
  readonly marks: Pick<SweepMarks, keyof SweepMarks>;
  /** Whether every member leaves change marks. While one may not, each sweep visits all pools. */
  readonly areMarksComplete: () => boolean;
  /** Whether this node is responsible for a pool or a shard. While nodes disagree, two may collect it, or none until the next sweep. */
  readonly isMine: (id: string) => boolean;
  /** While it is false, sweeps are skipped. Default: always true. */
  readonly isAllowed?: () => boolean;
  readonly metrics: Metrics;
}

/** Keeps the sweep from competing with a node's startup. */
const firstDelayMs = 10 * 60_000;

/** The pause after a pool failed because the store was unavailable. */
const outageMs = 60_000;

const maxAttempts = 10;
const concurrency = 4;
const watchIntervalMs = 10_000;

/** The state of one sweep. */
interface Sweep {
  /** Every marked pool, with its marks if it is this node's. */
  readonly marked: Map<string, ChangeMark[]>;
  unaccounted: number;
  /** The number of pools that did not fail. */
  collected: number;
  /** The error of the first pool that failed. */
  firstError?: unknown;
}

/**
 * Periodically collects garbage in the pools that have a change mark, and in the shards that are due for a full pass. The nodes of a cluster
 * divide both among themselves.
 */
export class GarbageSweep {
  readonly task: PeriodicTask;
  /** Restarts the full pass when a member that leaves no change marks appears. */
  readonly memberWatch: PeriodicTask;
  readonly #options: GarbageSweepOptions;
  readonly #deps: GarbageSweepDeps;
  readonly #deletedFiles: Counter;
  readonly #deletedBytes: Counter;
  readonly #failures: Counter;
  /** When the last complete sweep ended; before the first one, when the node started. */
  #sweptAtMs: number;
  /** What the last complete sweep could not account for. */
  #unaccounted = 0;
  /** When the last sweep began; undefined before the first one. */
  #startedAtMs: number | undefined;

  constructor(options: GarbageSweepOptions, deps: GarbageSweepDeps) {
    this.#options = options;
    this.#deps = deps;
    const retry = { firstMs: firstDelayMs, maxMs: options.intervalMs };
    const failureLog = { message: "the store could not be searched for garbage" };
    const work = async (signal: AbortSignal) => {
      const { collected, firstError } = await this.sweep(signal);
      // A single damaged pool has its own warning and metric.
      if (collected === 0 && firstError !== undefined) throw firstError;
    };
    this.task = new PeriodicTask(
      { name: "garbage_collection", intervalMs: () => this.#pauseMs(), jitter: 0, retry, work, failureLog },
      deps,
    );
    this.memberWatch = watchMembers(deps);
    const { metrics, clock } = deps;
    this.#sweptAtMs = clock.monotonic();
    this.#deletedFiles = metrics.counter("gitaly_storage_collected_files_total", "Files that garbage collection deleted from the store.");
    this.#deletedBytes = metrics.counter("gitaly_storage_collected_bytes_total", "Bytes that garbage collection deleted from the store.");
    this.#failures = metrics.counter("gitaly_storage_collection_failures_total", "Pools whose garbage collection failed.");
    metrics.gauge(
      "gitaly_storage_unaccounted_files",
      "Files that this node's last complete sweep kept because they belong to no known repository.",
      [],
      (gauge) => gauge.set(this.#unaccounted),
    );
    metrics.gauge(
      "gitaly_storage_collection_age_seconds",
      "Time since this node's last complete garbage collection sweep, or since its start.",
      [],
      (gauge) => gauge.set((clock.monotonic() - this.#sweptAtMs) / 1000),
    );
  }

  /** Collects each of this node's due pools once. Errors: `store_unavailable` if the store cannot list them, or takes no marks. */
  async sweep(signal: AbortSignal): Promise<Pick<Sweep, "collected" | "firstError">> {
    const { marks, isMine, areMarksComplete, clock } = this.#deps;
    this.#startedAtMs = clock.monotonic();
    const sweep: Sweep = { marked: new Map(), unaccounted: 0, collected: 0 };
    if (this.#deps.isAllowed?.() === false) return sweep;
    for await (const mark of marks.changeMarks(signal)) {
      const own = sweep.marked.get(mark.poolId) ?? [];
      if (isMine(mark.poolId)) own.push(mark);
      sweep.marked.set(mark.poolId, own);
    }
    const changed = [...sweep.marked].flatMap(([poolId, own]) => (own.length > 0 ? [poolId] : []));
    await this.#visitAll(changed, sweep, signal);
    if (areMarksComplete()) await this.#continueFullPass(sweep, signal);
    else await this.#visitUnmarked("", isMine, sweep, signal);
    this.#sweptAtMs = clock.monotonic();
    this.#unaccounted = sweep.unaccounted;
    return sweep;
  }

  /** The interval counts from the start of a sweep, so its jitter applies to all of it. */
  #pauseMs(): number {
    const { clock, random } = this.#deps;
    const { intervalMs } = this.#options;
    if (this.#startedAtMs === undefined) return withJitter(Math.min(firstDelayMs, intervalMs), "centered", random);
    return Math.max(0, this.#startedAtMs + intervalMs * (0.9 + 0.2 * random.float()) - clock.monotonic());
  }

  async #continueFullPass(sweep: Sweep, signal: AbortSignal): Promise<void> {
    const { marks, isMine, areMarksComplete } = this.#deps;
    for (const shard of await marks.dueShards(this.#options.fullPassIntervalMs, signal)) {
      if (!isMine(shard.prefix)) continue;
      await this.#visitUnmarked(shard.prefix, () => true, sweep, signal);
      if (areMarksComplete()) await marks.finishShard(shard, signal);
    }
  }

  /** A marked pool is left to its own node. */
  async #visitUnmarked(idPrefix: string, isWanted: (poolId: string) => boolean, sweep: Sweep, signal: AbortSignal): Promise<void> {
    for await (const page of this.#deps.storage.pools(signal, idPrefix)) {
      const unmarked = page.filter((poolId) => !sweep.marked.has(poolId) && isWanted(poolId));
      await this.#visitAll(unmarked, sweep, signal);
    }
  }

  async #visitAll(poolIds: readonly string[], sweep: Sweep, signal: AbortSignal): Promise<void> {
    const { marks } = this.#deps;
    for (let at = 0; at < poolIds.length; at += concurrency) {
      const storeTime = await this.#despiteOutage(() => marks.storeTime(signal), signal);
      const visit = async (poolId: string) => {
        const startedAtMs = storeTime();
        const isClean = await this.#collect(poolId, storeTime, sweep, signal);
        await this.#despiteOutage(() => marks.update(poolId, sweep.marked.get(poolId) ?? [], { isClean, startedAtMs }, signal), signal);
      };
      const results = await Promise.allSettled(poolIds.slice(at, at + concurrency).map(visit));
      for (const result of results) if (result.status === "rejected") throw result.reason;
    }
  }

  /** Returns whether the pool is clean. One that fails or has unaccounted files is not, so each sweep reports it again. */
  async #collect(poolId: string, storeTime: () => number, sweep: Sweep, signal: AbortSignal): Promise<boolean> {
    const { storage, clock, logger } = this.#deps;
    try {
      const { deleted, deletedBytes, unaccounted, isClean, lacksChecksums } = await storage.sweepPool(poolId, storeTime, signal);
      this.#deletedFiles.add(deleted);
      this.#deletedBytes.add(deletedBytes);
      sweep.unaccounted += unaccounted;
      if (unaccounted > 0)
        logger.warn("files of no known repository were kept; run `gitaly repo fsck --all --repair`", { poolId, files: unaccounted });
      if (lacksChecksums) await storage.addChecksums(poolId, signal);
      sweep.collected++;
      return isClean;
    } catch (error) {
      signal.throwIfAborted();
      this.#failures.add();
      sweep.firstError ??= error;
      logger.warn("the garbage of some repositories could not be collected", { poolId, error });
      // The next pools would fail too.
      if (isOutage(error)) await clock.sleep(outageMs, signal);
      return false;
    }
  }

  /** A short outage must not postpone the remaining pools to the next sweep. */
  async #despiteOutage<T>(request: () => Promise<T>, signal: AbortSignal): Promise<T> {
    for (let attempt = 1; ; attempt++) {
      try {
        return await request();
      } catch (error) {
        if (!isOutage(error) || attempt === maxAttempts) throw error;
        await this.#deps.clock.sleep(outageMs, signal);
      }
    }
  }
}

/** A member that leaves no marks invalidates the full pass, even if it is gone before the next sweep. */
function watchMembers(deps: GarbageSweepDeps): PeriodicTask {
  let wereComplete = true;
  let mustReset = false;
  const work = async (signal: AbortSignal) => {
    const areComplete = deps.areMarksComplete();
    mustReset ||= wereComplete && !areComplete;
    wereComplete = areComplete;
    if (mustReset) await deps.marks.resetFullPass(signal);
    mustReset = false;
  };
  return new PeriodicTask({ name: "full_pass_reset", intervalMs: watchIntervalMs, firstDelayMs: 0, work }, deps);
}

function isOutage(error: unknown): boolean {
  return CodedError.is(error, "store_unavailable") || CodedError.is(error, "store_refuses_writes");
}
