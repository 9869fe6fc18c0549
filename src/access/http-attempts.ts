import { LRUCache } from "lru-cache";
import { type Clock, CodedError, networkOf } from "../base/index.ts";

const windowMs = 60_000;
/** Wrong passwords in a minute from one address, for one user and for all of them. */
const maxPerUser = 10;
const maxPerAddress = 100;

interface Window {
  readonly startedMs: number;
  count: number;
}

/** Limits how often somebody may try a password that is not known to be right. */
export class Attempts {
  readonly #perUser: Windows;
  readonly #perAddress: Windows;

  constructor(clock: Clock) {
    this.#perUser = new Windows(maxPerUser, clock);
    this.#perAddress = new Windows(maxPerAddress, clock);
  }

  /** Counts an attempt as a wrong one. The result takes it back. Errors: `limit_exceeded`. */
  count(user: string, address: string): () => void {
    const network = networkOf(address) ?? address;
    // A user who must wait does not use up what others at the address may try.
    const takeBack = [this.#perUser.count(JSON.stringify([network, user])), this.#perAddress.count(network)];
    return () => {
      for (const undo of takeBack) undo();
    };
  }
}

/** Limits how often something may happen in a minute, for each of many keys. */
class Windows {
  readonly #limit: number;
  readonly #clock: Clock;
  readonly #windows = new LRUCache<string, Window>({ max: 10_000 });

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
