import { backoffMs, type Clock, CodedError, offAbort, onAbort, ProcessKeepAlive } from "../../base/index.ts";

export interface SlowDownGateOptions {
  readonly maxConcurrency: number;
  readonly slowDownTimeoutMs: number;
  readonly slowDownDelayMs: number;
}

/** A request that the gate let through. Dispose it when the request has ended. */
export interface GatePass extends Disposable {
  /** False if the gate has closed again. A request that was not sent yet must then enter again. */
  readonly valid: boolean;
  succeeded(): void;
  /**
   * Call this when the store has throttled the request. `pauseMs` is the delay that it requested; 0 if it specified none. `writtenKey` is
   * the key of a write.
   */
  overloaded(pauseMs: number, writtenKey: string | undefined): void;
}

/** The concurrency limit after a pause, until the first response. */
const initialLimit = 4;
const maxGrowth = 10;

/**
 * Makes all requests of a node back off together while the store is overloaded. After a throttling response, no request is sent for a
 * while. Then four run concurrently, and each success admits one more, until the limit is lifted. Without the gate, a thousand callers
 * would each retry on their own.
 *
 * Some stores allow one write per second to a key. So throttled writes close the gate only if they have different keys, with no success
 * between them.
 */
export class SlowDownGate {
  readonly #options: SlowDownGateOptions;
  readonly #clock: Clock;
  readonly #queue = new Set<() => void>();
  #limit = Number.POSITIVE_INFINITY;
  #running = 0;
  #closedUntilMs = 0;
  #opening: Disposable | undefined;
  /** All pauses so far, and those since the last success. */
  #pauses = 0;
  #consecutivePauses = 0;
  #throttledKey: string | undefined;

  constructor(options: SlowDownGateOptions, { clock }: { readonly clock: Clock }) {
    this.#options = options;
    this.#clock = clock;
  }

  /** Waits for a pass. Errors: `store_unavailable` once the caller has waited for `slowDownTimeoutMs` since `sinceMs`, or would have to. */
  async enter(signal: AbortSignal, sinceMs = this.#clock.monotonic()): Promise<GatePass> {
    signal.throwIfAborted();
    const pass = this.tryEnter();
    if (pass) return pass;
    await this.#wait(signal, sinceMs + this.#options.slowDownTimeoutMs);
    return this.#newPass();
  }

  /** Returns a pass if no wait is needed. */
  tryEnter(): GatePass | undefined {
    const isFree = this.#queue.size === 0 && this.#running < this.#limit && this.#clock.monotonic() >= this.#closedUntilMs;
    if (!isFree) return undefined;
    this.#running++;
    return this.#newPass();
  }

  #newPass(): GatePass {
    const pausesBefore = this.#pauses;
    const isValid = () => pausesBefore === this.#pauses;
    let disposed = false;
    return {
      get valid() {
        return isValid();
      },
      succeeded: () => {
        this.#consecutivePauses = 0;
        this.#throttledKey = undefined;
        if (++this.#limit >= this.#options.maxConcurrency) this.#limit = Number.POSITIVE_INFINITY;
      },
      overloaded: (pauseMs, writtenKey) => {
        this.#throttledKey ??= writtenKey;
        if (writtenKey !== undefined && writtenKey === this.#throttledKey && this.#consecutivePauses === 0) return;
        // If the gate has closed since this request was sent, its response is outdated.
        if (isValid()) this.#close(pauseMs);
      },
      [Symbol.dispose]: () => {
        if (disposed) return;
        disposed = true;
        this.#running--;
        this.#admit();
      },
    };
  }

  #close(retryAfterMs: number): void {
    const firstMs = this.#options.slowDownDelayMs / 2;
    this.#pauses++;
    this.#limit = initialLimit;
    this.#closedUntilMs = this.#clock.monotonic() + retryAfterMs + backoffMs(++this.#consecutivePauses, firstMs, maxGrowth * firstMs);
  }

  async #wait(signal: AbortSignal, untilMs: number): Promise<void> {
    const leftMs = untilMs - this.#clock.monotonic();
    if (leftMs <= 0 || this.#closedUntilMs > untilMs) throw this.#overloaded();
    // Timers do not keep the process alive, and a command may have nothing else to wait for.
    using keepAlive = new ProcessKeepAlive();
    keepAlive.ref();
    await new Promise<void>((resolve, reject) => {
      const leave = () => {
        this.#queue.delete(grant);
        timer[Symbol.dispose]();
        offAbort(signal, cancel);
      };
      const grant = () => {
        leave();
        this.#running++;
        resolve();
      };
      const cancel = () => {
        leave();
        reject(signal.reason);
      };
      const timer = this.#clock.timer(leftMs, () => {
        leave();
        reject(this.#overloaded());
      });
      onAbort(signal, cancel);
      this.#queue.add(grant);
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
    for (const grant of this.#queue) {
      if (this.#running >= this.#limit) return;
      grant();
    }
  }

  #overloaded(): CodedError {
    const pauseMs = Math.max(0, this.#closedUntilMs - this.#clock.monotonic());
    const fields = { overloaded: true, pauseMs };
    return new CodedError("store_unavailable", "the object store is overloaded", fields, { retryAfterMs: pauseMs || 1000 });
  }
}
