import { CodedError } from "./errors.ts";
import { forgetAbort, onAbort } from "./signals.ts";

/**
 * Limits the holders to `limit`. At most `maxQueue` callers wait, in the order in which they came; more are refused.
 */
export class Semaphore {
  readonly #limit: number;
  readonly #maxQueue: number;
  #held = 0;
  readonly #queue: (() => void)[] = [];

  constructor(limit: number, maxQueue = Number.POSITIVE_INFINITY) {
    this.#limit = limit;
    this.#maxQueue = maxQueue;
  }

  /** The number of callers that hold a place. */
  get held(): number {
    return this.#held;
  }

  /** Waits for a place. Throws `limit_exceeded` if the queue is full, or the signal's reason if the signal aborts. */
  async acquire(signal: AbortSignal): Promise<Disposable> {
    signal.throwIfAborted();
    const place = this.tryAcquire();
    if (place) return place;
    if (this.#queue.length >= this.#maxQueue) {
      throw new CodedError(
        "limit_exceeded",
        "too many callers are queued",
        { limit: this.#limit, queued: this.#queue.length },
        { retryAfterMs: 1000 },
      );
    }
    await new Promise<void>((resolve, reject) => {
      const turn = () => {
        forgetAbort(signal, giveUp);
        resolve();
      };
      const giveUp = () => {
        this.#queue.splice(this.#queue.indexOf(turn), 1);
        reject(signal.reason);
      };
      onAbort(signal, giveUp);
      this.#queue.push(turn);
    });
    return this.#place();
  }

  /** Takes a place if one is free now. */
  tryAcquire(): Disposable | undefined {
    if (this.#held >= this.#limit) return undefined;
    this.#held++;
    return this.#place();
  }

  #place(): Disposable {
    let released = false;
    return {
      [Symbol.dispose]: () => {
        if (released) return;
        released = true;
        // The place goes directly to the next waiter, so that a new caller cannot overtake it.
        const next = this.#queue.shift();
        if (next) next();
        else this.#held--;
      },
    };
  }
}
