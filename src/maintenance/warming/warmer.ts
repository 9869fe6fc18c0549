import { type Clock, CodedError, linkSignals, Semaphore, sharedAbortController } from "../../base/index.ts";
import type { Counter, Logger, Metrics } from "../../observability/index.ts";

export interface WarmerOptions {
  /** Repositories that are fetched at once. */
  readonly maxParallel: number;
  /** Bytes per second on average, over all repositories; 0: as fast as possible. A single repository comes at full speed. */
  readonly bytesPerSecond: number;
  /** After this many bytes, one caller gets nothing more: it must not empty the cache of what this node's own calls use. */
  readonly maxBytes: number;
}

export interface WarmerDeps {
  /** Fetches what this node lacks of a repository. Returns the number of bytes. Requests for the same files share the download. */
  readonly fetch: (relativePath: string, signal: AbortSignal) => Promise<number>;
  readonly clock: Clock;
  readonly logger: Logger;
  readonly metrics: Metrics;
}

/** What became of one repository. */
export interface WarmedRepository {
  readonly relativePath: string;
  /** 0 if the node had everything. */
  readonly fetchedBytes: number;
  /** Why the node does not have the repository, for people; else "". */
  readonly problem: string;
}

/** Fetches repositories before anybody asks for them. All who want that of a node share its limits. */
export class Warmer {
  readonly #options: WarmerOptions;
  readonly #deps: WarmerDeps;
  readonly #places: Semaphore;
  readonly #warmed: Counter;
  /** When the bytes that were fetched so far would have come at the permitted speed. */
  #paidAtMs = Number.NEGATIVE_INFINITY;
  readonly #closed = sharedAbortController();

  constructor(options: WarmerOptions, deps: WarmerDeps) {
    this.#options = options;
    this.#deps = { ...deps, logger: deps.logger.child({ part: "warm-up" }) };
    this.#places = new Semaphore(options.maxParallel);
    this.#warmed = deps.metrics.counter("gitaly_cluster_warmed_total", "Repositories prefetched into the cache", ["result"]);
  }

  /** Ends what runs and refuses whatever comes later, because the node is shutting down. */
  close(): void {
    this.#closed.abort(new CodedError("node_unavailable", "the node is shutting down"));
  }

  /**
   * Begins with the first repositories and yields the results in the same order. Rejects if `signal` aborts, and with `node_unavailable` after
   * `close`.
   */
  async *warm(relativePaths: readonly string[], signal: AbortSignal): AsyncGenerator<WarmedRepository> {
    const abandoned = sharedAbortController();
    using wanted = linkSignals(signal, this.#closed.signal);
    wanted.signal.throwIfAborted();
    using linked = linkSignals(wanted.signal, abandoned.signal);
    const budget = { leftBytes: this.#options.maxBytes };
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

  async #warm(relativePath: string, budget: { leftBytes: number }, signal: AbortSignal): Promise<WarmedRepository> {
    const { fetch, clock, logger } = this.#deps;
    try {
      using _place = await this.#places.acquire(signal);
      if (budget.leftBytes <= 0) return { relativePath, fetchedBytes: 0, problem: "earlier repositories used up this call's cache budget" };
      if (this.#paidAtMs > clock.monotonic()) await clock.sleep(this.#paidAtMs - clock.monotonic(), signal);
      const startedMs = clock.monotonic();
      const fetchedBytes = await fetch(relativePath, signal);
      budget.leftBytes -= fetchedBytes;
      const { bytesPerSecond } = this.#options;
      if (bytesPerSecond > 0) this.#paidAtMs = Math.max(this.#paidAtMs, startedMs) + (fetchedBytes / bytesPerSecond) * 1000;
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
