import { type Clock, CodedError, linkSignals, Semaphore, sharedAbortController } from "../../base/index.ts";
import type { Counter, Logger, Metrics } from "../../observability/index.ts";

export interface WarmerOptions {
  /** Maximum repositories that are fetched concurrently. */
  readonly maxParallel: number;
  /** Average rate limit across all repositories; 0 means unlimited. A single repository is fetched at full speed. */
  readonly bytesPerSecond: number;
  /** Byte budget of one caller, so that it cannot evict what this node's own calls use. */
  readonly maxBytes: number;
}

export interface WarmerDeps {
  /**
   * Fetches what this node lacks of a repository, or rejects if that exceeds `maxBytes`. Returns the number of bytes. Requests for the same
   * files share the download.
   */
  readonly fetch: (relativePath: string, signal: AbortSignal, maxBytes: number) => Promise<number>;
  readonly clock: Clock;
  readonly logger: Logger;
  readonly metrics: Metrics;
}

export interface WarmOptions {
  /** Skips a repository that exceeds what is left of the budget. Otherwise one is fetched whole while any budget is left. */
  readonly strictBudget?: boolean;
}

interface Budget {
  leftBytes: number;
  readonly isStrict: boolean;
}

/** The result for one repository. */
export interface WarmedRepository {
  readonly relativePath: string;
  /** 0 if the node had everything. */
  readonly fetchedBytes: number;
  /** Why the node does not have the repository, human-readable; else "". */
  readonly problem: string;
}

/** Prefetches repositories. All callers on a node share its limits. */
export class Warmer {
  readonly #options: WarmerOptions;
  readonly #deps: WarmerDeps;
  readonly #permits: Semaphore;
  readonly #warmed: Counter;
  /** When the bytes fetched so far would have arrived at the rate limit. */
  #throttledUntilMs = Number.NEGATIVE_INFINITY;
  readonly #closed = sharedAbortController();

  constructor(options: WarmerOptions, deps: WarmerDeps) {
    this.#options = options;
    this.#deps = { ...deps, logger: deps.logger.child({ part: "warm-up" }) };
    this.#permits = new Semaphore(options.maxParallel);
    this.#warmed = deps.metrics.counter("gitaly_cluster_warmed_total", "Repositories prefetched into the cache", ["result"]);
  }

  /** Ends running prefetches and refuses new ones, because the node is shutting down. Their downloads end when the cache closes. */
  close(): void {
    this.#closed.abort(new CodedError("node_unavailable", "the node is shutting down"));
  }

  /**
   * Begins with the first repositories and yields the results in the same order. Rejects if `signal` aborts, and with `node_unavailable` after
   * `close`.
   */
  async *warm(relativePaths: readonly string[], signal: AbortSignal, options: WarmOptions = {}): AsyncGenerator<WarmedRepository> {
    const abandoned = sharedAbortController();
    using wanted = linkSignals(signal, this.#closed.signal);
    wanted.signal.throwIfAborted();
    using linked = linkSignals(wanted.signal, abandoned.signal);
    const budget: Budget = { leftBytes: this.#options.maxBytes, isStrict: options.strictBudget ?? false };
    const all = relativePaths.map((path) => this.#warm(path, budget, linked.signal));
    try {
      for (const one of all) {
        const warmed = await one;
        wanted.signal.throwIfAborted();
        yield warmed;
      }
    } finally {
      abandoned.abort(new CodedError("cancelled", "the prefetch was cancelled"));
      await Promise.all(all);
    }
  }

  async #warm(relativePath: string, budget: Budget, signal: AbortSignal): Promise<WarmedRepository> {
    const { fetch, clock, logger } = this.#deps;
    try {
      using _permit = await this.#permits.acquire(signal);
      if (budget.leftBytes <= 0) return { relativePath, fetchedBytes: 0, problem: "earlier repositories used up this call's cache budget" };
      if (this.#throttledUntilMs > clock.monotonic()) await clock.sleep(this.#throttledUntilMs - clock.monotonic(), signal);
      const startedMs = clock.monotonic();
      const fetchedBytes = await fetch(relativePath, signal, budget.isStrict ? budget.leftBytes : Number.POSITIVE_INFINITY);
      budget.leftBytes -= fetchedBytes;
      const { bytesPerSecond } = this.#options;
      if (bytesPerSecond > 0) this.#throttledUntilMs = Math.max(this.#throttledUntilMs, startedMs) + (fetchedBytes / bytesPerSecond) * 1000;
      this.#warmed.add(1, { result: fetchedBytes > 0 ? "fetched" : "present" });
      return { relativePath, fetchedBytes, problem: "" };
    } catch (error) {
      if (!signal.aborted) {
        this.#warmed.add(1, { result: "failed" });
        logger.warn("a repository was not prefetched", { relativePath, error });
      }
      return { relativePath, fetchedBytes: 0, problem: CodedError.is(error) ? error.message : "it could not be fetched" };
    }
  }
}
