import { backoffMs, type Clock, CodedError, forgetAbort, onAbort } from "../../base/index.ts";

export interface SlowDownGateOptions {
  readonly maxConcurrency: number;
  readonly slowDownTimeoutMs: number;
  readonly slowDownDelayMs: number;
}

/** A request that the gate let through. Dispose it when the request has ended. */
export interface Turn extends Disposable {
  /** False if the gate has closed again. A request that was not sent yet must then enter again. */
  readonly valid: boolean;
  answered(): void;
  /** Call this when the store has answered that it is overloaded. `pauseMs` is the pause that it asked for; 0 if it named none. */
  overloaded(pauseMs: number): void;
}

/** How many requests run at a time after a pause, until the first of them is answered. */
const firstTurns = 4;
const maxGrowth = 10;

/**
 * Makes all requests of a node wait together while the store is overloaded. After an answer that says so, no request is sent for a while.
 * Then four run at a time, and each answer admits one more, until the limit is gone. Without the gate, a thousand callers would each repeat
 * their own requests.
 */
export class SlowDownGate {
  readonly #options: SlowDownGateOptions;
  readonly #clock: Clock;
  readonly #queue = new Set<() => void>();
  #turns = Number.POSITIVE_INFINITY;
  #running = 0;
  #closedUntilMs = 0;
  #opening: Disposable | undefined;
  /** All pauses so far, and those since the last answer. */
  #pauses = 0;
  #pausesInRow = 0;

  constructor(options: SlowDownGateOptions, { clock }: { readonly clock: Clock }) {
    this.#options = options;
    this.#clock = clock;
  }

  /** Waits for a turn. Errors: `store_unavailable` once the caller has waited for `slowDownTimeoutMs` since `sinceMs`, or will have. */
  async enter(signal: AbortSignal, sinceMs = this.#clock.monotonic()): Promise<Turn> {
    signal.throwIfAborted();
    const turn = this.tryEnter();
    if (turn) return turn;
    await this.#wait(signal, sinceMs + this.#options.slowDownTimeoutMs);
    return this.#turn();
  }

  /** Takes a turn if nothing has to be waited for. */
  tryEnter(): Turn | undefined {
    const isFree = this.#queue.size === 0 && this.#running < this.#turns && this.#clock.monotonic() >= this.#closedUntilMs;
    if (!isFree) return undefined;
    this.#running++;
    return this.#turn();
  }

  #turn(): Turn {
    const pausesBefore = this.#pauses;
    const isValid = () => pausesBefore === this.#pauses;
    let over = false;
    return {
      get valid() {
        return isValid();
      },
      answered: () => {
        this.#pausesInRow = 0;
        if (++this.#turns >= this.#options.maxConcurrency) this.#turns = Number.POSITIVE_INFINITY;
      },
      overloaded: (pauseMs) => {
        // The gate has closed since this request was sent, so its answer brings no news.
        if (isValid()) this.#close(pauseMs);
      },
      [Symbol.dispose]: () => {
        if (over) return;
        over = true;
        this.#running--;
        this.#admit();
      },
    };
  }

  #close(askedMs: number): void {
    const firstMs = this.#options.slowDownDelayMs / 2;
    this.#pauses++;
    this.#turns = firstTurns;
    this.#closedUntilMs = this.#clock.monotonic() + askedMs + backoffMs(++this.#pausesInRow, firstMs, maxGrowth * firstMs);
  }

  async #wait(signal: AbortSignal, untilMs: number): Promise<void> {
    const leftMs = untilMs - this.#clock.monotonic();
    if (leftMs <= 0 || this.#closedUntilMs > untilMs) throw this.#overloaded();
    await new Promise<void>((resolve, reject) => {
      const leave = () => {
        this.#queue.delete(turn);
        timer[Symbol.dispose]();
        forgetAbort(signal, giveUp);
      };
      const turn = () => {
        leave();
        this.#running++;
        resolve();
      };
      const giveUp = () => {
        leave();
        reject(signal.reason);
      };
      const timer = this.#clock.timer(leftMs, () => {
        leave();
        reject(this.#overloaded());
      });
      onAbort(signal, giveUp);
      this.#queue.add(turn);
      this.#admit();
    });
  }

  #admit(): void {
    const leftMs = this.#closedUntilMs - this.#clock.monotonic();
    if (leftMs > 0 && this.#queue.size > 0) {
      this.#opening ??= this.#clock.timer(leftMs, () => {
        this.#opening = undefined;
        this.#admit();
      });
      return;
    }
    for (const turn of this.#queue) {
      if (this.#running >= this.#turns) return;
      turn();
    }
  }

  #overloaded(): CodedError {
    const pauseMs = Math.max(0, this.#closedUntilMs - this.#clock.monotonic());
    const fields = { overloaded: true, pauseMs };
    return new CodedError("store_unavailable", "the object store is overloaded", fields, { retryAfterMs: pauseMs || 1000 });
  }
}
