import { deferred } from "./deferred.ts";
import { abortable } from "./signals.ts";

/** An exclusive lock. Waiters acquire it in FIFO order. */
export class Mutex {
  #tail: Promise<void> = Promise.resolve();

  /**
   * Runs `fn` while holding the lock. Rejects with the signal's reason if the signal aborts before the lock is free.
   */
  async run<T>(fn: () => Promise<T>, signal: AbortSignal): Promise<T> {
    const before = this.#tail;
    const { promise: held, resolve: release } = deferred();
    this.#tail = before.then(() => held);
    try {
      await abortable(before, signal);
      return await fn();
    } finally {
      release();
    }
  }
}
