import { type Clock, CodedError, Semaphore, startDeadline } from "../../base/index.ts";

export interface ConcurrencyOptions {
  /** Maximum concurrent callers per key. */
  readonly limit: number;
  /** Maximum queued callers per key. 0: only the node-wide limit applies. */
  readonly maxQueueLength: number;
  /** Maximum time in the queue, in milliseconds. 0: unlimited. */
  readonly maxQueueWaitMs: number;
}

/** A limiter's gauge values. They are read when metrics are scraped. */
export interface LimitCounts {
  running: number;
  queued: number;
}

export interface ConcurrencyDeps {
  readonly clock: Clock;
  /** Bounds the queued callers of all limiters together. */
  readonly sharedQueue: Semaphore;
  readonly counts: LimitCounts;
  /** Called with the time that a caller has waited for its permit. */
  readonly onAcquired: (seconds: number) => void;
  /** Called when a caller is rejected, with the reason's label in Gitaly's metrics. */
  readonly onDropped: (reason: "max_size" | "max_time") => void;
}

interface KeyLimit {
  readonly permits: Semaphore;
  /** Callers that hold a permit or wait for one. */
  callers: number;
}

/** Limits concurrent callers per key. An idle key uses no memory. */
export class ConcurrencyLimiter {
  readonly #options: ConcurrencyOptions;
  readonly #deps: ConcurrencyDeps;
  readonly #limits = new Map<string, KeyLimit>();

  constructor(options: ConcurrencyOptions, deps: ConcurrencyDeps) {
    this.#options = options;
    this.#deps = deps;
  }

  /** Waits for a permit. Errors: `limit_exceeded` with Gitaly's messages, the signal's reason. */
  async acquire(key: string, signal: AbortSignal): Promise<Disposable> {
    const { clock, counts, onAcquired } = this.#deps;
    const { limit, maxQueueLength } = this.#options;
    const keyLimit = this.#limits.get(key) ?? { permits: new Semaphore(limit, maxQueueLength || Number.POSITIVE_INFINITY), callers: 0 };
    this.#limits.set(key, keyLimit);
    keyLimit.callers++;
    const startedMs = clock.monotonic();
    let permit: Disposable;
    try {
      permit = keyLimit.permits.tryAcquire() ?? (await this.#wait(keyLimit.permits, key, signal));
    } catch (error) {
      this.#release(key, keyLimit);
      throw error;
    }
    onAcquired((clock.monotonic() - startedMs) / 1000);
    counts.running++;
    let released = false;
    return {
      [Symbol.dispose]: () => {
        if (released) return;
        released = true;
        counts.running--;
        permit[Symbol.dispose]();
        this.#release(key, keyLimit);
      },
    };
  }

  async #wait(permits: Semaphore, key: string, signal: AbortSignal): Promise<Disposable> {
    const { clock, counts, sharedQueue } = this.#deps;
    const { maxQueueWaitMs } = this.#options;
    using slot = sharedQueue.tryAcquire();
    if (!slot) throw this.#refusal("max_size", key);
    using deadline = maxQueueWaitMs > 0 ? startDeadline(clock, maxQueueWaitMs, signal) : undefined;
    counts.queued++;
    try {
      return await permits.acquire(deadline?.signal ?? signal);
    } catch (error) {
      signal.throwIfAborted();
      throw this.#refusal(CodedError.is(error, "limit_exceeded") ? "max_size" : "max_time", key);
    } finally {
      counts.queued--;
    }
  }

  #refusal(reason: "max_size" | "max_time", key: string): CodedError {
    this.#deps.onDropped(reason);
    const message = reason === "max_size" ? "maximum queue size reached" : "maximum time in concurrency queue reached";
    return new CodedError("limit_exceeded", message, { busy: true, limit: this.#options.limit, key }, { retryAfterMs: 1000 });
  }

  #release(key: string, keyLimit: KeyLimit): void {
    keyLimit.callers--;
    if (keyLimit.callers === 0) this.#limits.delete(key);
  }
}
