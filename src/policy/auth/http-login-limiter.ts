import { LRUCache } from "lru-cache";
import { type Clock, CodedError, entryLimit, networkOf } from "../../base/index.ts";

const windowMs = 60_000;
/** Maximum failed attempts per minute from one address: for one user, and for all users. */
const maxPerUser = 10;
const maxPerAddress = 100;

interface Window {
  readonly startedMs: number;
  count: number;
}

/** Rate-limits attempts with passwords that are not known to be valid. */
export class LoginLimiter {
  readonly #perUser: FixedWindowLimiter;
  readonly #perAddress: FixedWindowLimiter;

  constructor(clock: Clock) {
    this.#perUser = new FixedWindowLimiter(maxPerUser, clock);
    this.#perAddress = new FixedWindowLimiter(maxPerAddress, clock);
  }

  /** Counts an attempt as failed. The returned function refunds it. Errors: `limit_exceeded`. */
  count(user: string, address: string): () => void {
    const network = networkOf(address) ?? address;
    // Per user first, so that a blocked user does not use up the address's budget.
    const refunds = [this.#perUser.count(JSON.stringify([network, user])), this.#perAddress.count(network)];
    return () => {
      for (const undo of refunds) undo();
    };
  }
}

/** A rate limiter with a fixed one-minute window per key. */
class FixedWindowLimiter {
  readonly #limit: number;
  readonly #clock: Clock;
  readonly #windows = new LRUCache<string, Window>(entryLimit(10_000));

  constructor(limit: number, clock: Clock) {
    this.#limit = limit;
    this.#clock = clock;
  }

  count(key: string): () => void {
    const nowMs = this.#clock.monotonic();
    let window = this.#windows.get(key);
    if (!window || nowMs - window.startedMs >= windowMs) {
      window = { startedMs: nowMs, count: 0 };
      this.#windows.set(key, window);
    }
    if (window.count >= this.#limit) {
      const retryAfterMs = window.startedMs + windowMs - nowMs;
      throw new CodedError(
        "limit_exceeded",
        "too many failed authentication attempts; try again in a minute",
        { busy: true },
        { retryAfterMs },
      );
    }
    const counted = window;
    counted.count++;
    return () => {
      counted.count--;
    };
  }
}
