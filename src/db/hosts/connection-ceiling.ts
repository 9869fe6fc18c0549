import { backoffMs, type Clock } from "../../base/index.ts";

const firstRetryMs = 50;
const maxRetryMs = 1000;

/**
 * Limits a pool to the number of connections that its server has granted, after a connect has failed. The limit rises by one after a
 * backoff, and by one more with each connect that succeeds, so that only one connect at a time tests it.
 */
export class ConnectionCeiling {
  /** The latest failed connect; undefined while there is no limit. */
  failure: { readonly error: unknown } | undefined;
  readonly #clock: Clock;
  readonly #onRaise: () => void;
  #max = Number.POSITIVE_INFINITY;
  #backoffs = 0;
  #timer: Disposable | undefined;

  /** Calls `onRaise` when a backoff has ended. */
  constructor(clock: Clock, onRaise: () => void) {
    this.#clock = clock;
    this.#onRaise = onRaise;
  }

  get isBackingOff(): boolean {
    return this.#timer !== undefined;
  }

  /** Whether a pool with `total` connections, open or opening, may open another. */
  allows(total: number): boolean {
    return total < this.#max;
  }

  /** `total` does not include the connection that failed. */
  noteFailure(total: number, error: unknown): void {
    this.failure = { error };
    this.#max = total;
    this.#timer ??= this.#clock.timer(backoffMs(++this.#backoffs, firstRetryMs, maxRetryMs), () => {
      this.#timer = undefined;
      this.#max++;
      this.#onRaise();
    });
  }

  /** `total` includes the new connection. The limit ends once the pool has reached `size`. */
  noteSuccess(total: number, size: number): void {
    if (this.isBackingOff || this.allows(total)) return;
    this.#backoffs = 0;
    if (++this.#max > size) this.remove();
  }

  remove(): void {
    this.#timer?.[Symbol.dispose]();
    this.#timer = undefined;
    this.failure = undefined;
    this.#max = Number.POSITIVE_INFINITY;
    this.#backoffs = 0;
  }
}
