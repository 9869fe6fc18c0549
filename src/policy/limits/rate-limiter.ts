import { LRUCache } from "lru-cache";
import { type Clock, CodedError, entryLimit } from "../../base/index.ts";

export interface RateOptions {
  /** The capacity of each key's token bucket. */
  readonly burst: number;
  /** The refill interval of one token, in milliseconds. */
  readonly intervalMs: number;
}

export interface RateDeps {
  readonly clock: Clock;
  /** Called when a caller is rejected. */
  readonly onDropped: () => void;
}

/** Beyond this, the least recently used key is evicted, and starts again with a full bucket. */
const maxKeys = 10_000;

/** A token bucket rate limiter per key. */
export class RateLimiter {
  readonly #options: RateOptions;
  readonly #deps: RateDeps;
  /** When the bucket of a key is full again. */
  readonly #fullAtMs = new LRUCache<string, number>(entryLimit(maxKeys));

  constructor(options: RateOptions, deps: RateDeps) {
    this.#options = options;
    this.#deps = deps;
  }

  /** Takes a token. Errors: `limit_exceeded` with Gitaly's message. */
  take(key: string): void {
    const { burst, intervalMs } = this.#options;
    const nowMs = this.#deps.clock.monotonic();
    const fullAtMs = Math.max(nowMs, this.#fullAtMs.get(key) ?? 0) + intervalMs;
    const retryAfterMs = fullAtMs - nowMs - burst * intervalMs;
    if (retryAfterMs > 0) {
      this.#deps.onDropped();
      throw new CodedError("limit_exceeded", "rate limit reached", { busy: true, burst, key }, { retryAfterMs });
    }
    this.#fullAtMs.set(key, fullAtMs);
  }
}
