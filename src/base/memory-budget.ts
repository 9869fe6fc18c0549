import { CodedError } from "./errors.ts";

/** This much of each request is not counted, so that large requests never hold up small ones. */
const uncountedBytes = 64 * 1024;

/** The rest stays for the next messages of the same stream, and for others. */
const maxShareOfOne = 0.9;

/** The memory that one request holds. Disposing returns all of it. */
export interface MemoryReservation extends Disposable {
  /** Call it before the memory is used. Errors: `limit_exceeded` with a retry time unless it can never fit; the reservation then stays as it was. */
  grow(bytes: number): void;
  shrink(bytes: number): void;
}

/**
 * Bounds the memory that buffered requests hold together. Nothing waits for it, so half-read requests cannot deadlock. A request must leave as
 * much free as it holds itself: the largest are rejected first, and smaller ones still pass. A request that is alone may take most of
 * the budget, because a retry could not help it.
 */
export class MemoryBudget {
  readonly capacityBytes: number;
  #usedBytes = 0;

  constructor(capacityBytes: number = Number.POSITIVE_INFINITY) {
    this.capacityBytes = capacityBytes;
  }

  get usedBytes(): number {
    return this.#usedBytes;
  }

  /** Starts an empty reservation. Once it is disposed, it counts nothing more. */
  reserve(): MemoryReservation {
    let ownBytes = 0;
    let isDisposed = false;
    const resize = (bytes: number) => {
      if (isDisposed) return;
      this.#replace(Math.max(0, ownBytes - uncountedBytes), Math.max(0, bytes - uncountedBytes));
      ownBytes = bytes;
    };
    return {
      grow: (bytes) => resize(ownBytes + bytes),
      shrink: (bytes) => resize(Math.max(0, ownBytes - bytes)),
      [Symbol.dispose]: () => {
        resize(0);
        isDisposed = true;
      },
    };
  }

  #replace(before: number, after: number): void {
    if (after > this.capacityBytes * maxShareOfOne) {
      const message = "the request needs more than the node's memory budget; split it, or raise the node's heap limit";
      throw new CodedError("limit_exceeded", message, { capacityBytes: this.capacityBytes });
    }
    const others = this.#usedBytes - before;
    if (after > before && others > 0 && others + 2 * after > this.capacityBytes) {
      throw new CodedError(
        "limit_exceeded",
        "the node's memory budget for large requests is exhausted; try again in a moment",
        { busy: true, capacityBytes: this.capacityBytes },
        { retryAfterMs: 5000 },
      );
    }
    this.#usedBytes = others + after;
  }
}
