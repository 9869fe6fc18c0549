import { type Clock, CodedError, type Random } from "../../base/index.ts";
import type { Counter, Logger, Metrics } from "../../observability/index.ts";

export interface GarbageSweepOptions {
  /** Time between the starts of two sweeps, in milliseconds. */
  readonly intervalMs: number;
}

export interface GarbageSweepDeps {
  readonly storage: {
    /** The ids of all pools, in pages. */
    pools(signal: AbortSignal): AsyncIterable<readonly string[]>;
    addChecksums(poolId: string, signal: AbortSignal): Promise<number>;
    collect(
      poolId: string,
      options: { readonly atOnce: boolean },
      signal: AbortSignal,
    ): Promise<{ readonly deleted: number; readonly deletedBytes: number; readonly unaccounted: number }>;
  };
  /** Whether this node is responsible for a pool. While nodes disagree, two may collect it, or none until the next sweep. */
  readonly isMine: (poolId: string) => boolean;
  readonly clock: Clock;
  readonly random: Random;
  readonly logger: Logger;
  readonly metrics: Metrics;
}

/** Keeps the sweep from competing with a node's startup. */
const firstDelayMs = 10 * 60_000;

/** The pause after a pool failed because the store was unavailable. */
const outageMs = 60_000;

/** Periodically collects garbage in all pools of the store. The nodes of a cluster divide the pools among themselves. */
export class GarbageSweep {
  readonly #options: GarbageSweepOptions;
  readonly #deps: GarbageSweepDeps;
  readonly #deletedFiles: Counter;
  readonly #deletedBytes: Counter;
  readonly #failures: Counter;
  /** When the last complete sweep ended; before the first one, when the node started. */
  #sweptAtMs: number;
  /** What the last complete sweep could not account for. */
  #unaccounted = 0;

  constructor(options: GarbageSweepOptions, deps: GarbageSweepDeps) {
    this.#options = options;
    this.#deps = deps;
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

  /** Sweeps until `signal` aborts. Never rejects. */
  async run(signal: AbortSignal): Promise<void> {
    const { clock, random, logger } = this.#deps;
    const { intervalMs } = this.#options;
    let waitMs = Math.min(firstDelayMs, intervalMs) * (0.5 + random.float());
    for (;;) {
      await clock.sleep(waitMs, signal).catch(() => {});
      if (signal.aborted) return;
      const startedMs = clock.monotonic();
      await this.sweep(signal).catch((error: unknown) => {
        if (!signal.aborted) logger.warn("the store could not be searched for garbage", { error });
      });
      waitMs = Math.max(0, startedMs + intervalMs * (0.9 + 0.2 * random.float()) - clock.monotonic());
    }
  }

  /** Collects each of this node's pools once. Errors: those of `pools`. */
  async sweep(signal: AbortSignal): Promise<void> {
    const { storage, isMine, clock, logger } = this.#deps;
    let allUnaccounted = 0;
    for await (const page of storage.pools(signal)) {
      for (const poolId of page.filter(isMine)) {
        try {
          const { deleted, deletedBytes, unaccounted } = await storage.collect(poolId, { atOnce: false }, signal);
          this.#deletedFiles.add(deleted);
          this.#deletedBytes.add(deletedBytes);
          allUnaccounted += unaccounted;
          if (unaccounted > 0)
            logger.warn("files of no known repository were kept; run `gitaly repo fsck --all --repair`", { poolId, files: unaccounted });
          await storage.addChecksums(poolId, signal);
        } catch (error) {
          signal.throwIfAborted();
          this.#failures.add();
          logger.warn("the garbage of some repositories could not be collected", { poolId, error });
          // The next pools would fail too.
          if (CodedError.is(error, "store_unavailable") || CodedError.is(error, "store_refuses_writes"))
            await clock.sleep(outageMs, signal);
        }
      }
    }
    this.#sweptAtMs = clock.monotonic();
    this.#unaccounted = allUnaccounted;
  }
}
