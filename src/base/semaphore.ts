import { CodedError } from "./errors.ts";
import { offAbort, onAbort } from "./signals.ts";

interface Waiter {
  readonly grant: () => void;
  readonly isLowPriority: (() => boolean) | undefined;
}

/** Grants up to `limit` permits. At most `maxQueue` callers wait, in FIFO order; more are rejected. */
export class Semaphore {
  readonly #limit: number;
  readonly #maxQueue: number;
  #held = 0;
  readonly #queue: Waiter[] = [];

  constructor(limit: number, maxQueue = Number.POSITIVE_INFINITY) {
    this.#limit = limit;
    this.#maxQueue = maxQueue;
  }

  /** The number of permits in use. */
  get held(): number {
    return this.#held;
  }

  /**
   * Waits for a permit. Other callers overtake this one while `isLowPriority` returns true. Throws `limit_exceeded` if the queue is full, or the
   * signal's reason if the signal aborts.
   */
  async acquire(signal: AbortSignal, isLowPriority?: () => boolean): Promise<Disposable> {
    signal.throwIfAborted();
    const permit = this.tryAcquire();
    if (permit) return permit;
    if (this.#queue.length >= this.#maxQueue) {
      throw new CodedError(
        "limit_exceeded",
        "too many callers are queued",
        { limit: this.#limit, queued: this.#queue.length },
        { retryAfterMs: 1000 },
      );
    }
    await new Promise<void>((resolve, reject) => {
      const grant = () => {
        offAbort(signal, giveUp);
        resolve();
      };
      const giveUp = () => {
        this.#queue.splice(this.#queue.indexOf(waiter), 1);
        reject(signal.reason);
      };
      const waiter: Waiter = { grant, isLowPriority };
      onAbort(signal, giveUp);
      this.#queue.push(waiter);
    });
    return this.#permit();
  }

  /** Acquires a permit if one is available now. */
  tryAcquire(): Disposable | undefined {
    if (this.#held >= this.#limit) return undefined;
    this.#held++;
    return this.#permit();
  }

  #permit(): Disposable {
    let released = false;
    return {
      [Symbol.dispose]: () => {
        if (released) return;
        released = true;
        // The permit goes directly to the next waiter, so that a new caller cannot overtake it.
        const preferred = this.#queue.findIndex(({ isLowPriority }) => !isLowPriority?.());
        const next = preferred > 0 ? this.#queue.splice(preferred, 1)[0] : this.#queue.shift();
        if (next) next.grant();
        else this.#held--;
      },
    };
  }
}
