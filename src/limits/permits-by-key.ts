import { type Clock, CodedError, Semaphore, startDeadline } from "../base/index.ts";

export interface PermitsOptions {
  /** Callers of one key that may hold a permit at once. */
  readonly limit: number;
  /** Callers of one key that may wait. 0: as many as the node lets wait. */
  readonly maxQueueLength: number;
  /** How long a caller may wait, in milliseconds. 0: as long as it likes. */
  readonly maxQueueWaitMs: number;
}

/** What metrics say about a limit. The numbers are read when somebody asks for them. */
export interface LimitCounts {
  running: number;
  queued: number;
}

export interface PermitsDeps {
  readonly clock: Clock;
  /** Callers of all limits that wait now. */
  readonly sharedQueue: Semaphore;
  readonly counts: LimitCounts;
  /** Called with the time that a caller has waited for its permit. */
  readonly onAcquired: (seconds: number) => void;
  /** Called when a caller is refused, with the reason's name in Gitaly's metrics. */
  readonly onDropped: (reason: "max_size" | "max_time") => void;
}

interface KeyLimit {
  readonly permits: Semaphore;
  /** Callers that hold a permit or wait for one. */
  callers: number;
}

/** Limits the callers of each key. A key that nobody uses needs no memory. */
export class PermitsByKey {
  readonly #options: PermitsOptions;
  readonly #deps: PermitsDeps;
  readonly #limits = new Map<string, KeyLimit>();

  constructor(options: PermitsOptions, deps: PermitsDeps) {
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
      this.#leave(key, keyLimit);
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
        this.#leave(key, keyLimit);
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

  #leave(key: string, keyLimit: KeyLimit): void {
    keyLimit.callers--;
    if (keyLimit.callers === 0) this.#limits.delete(key);
  }
}
