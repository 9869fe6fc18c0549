import { type Clock, CodedError, sharedAbortController, startDeadline } from "../../base/index.ts";

export interface OutageOptions {
  /** The store counts as down once it has answered no request for this long, in milliseconds. Default 10,000. */
  readonly outageAfterMs: number;
}

export interface OutageDeps {
  readonly clock: Clock;
  /** Sends a small request. Rejects if the store does not answer it. */
  readonly ask: (signal: AbortSignal) => Promise<unknown>;
}

const askEveryMs = 1000;
const askTimeoutMs = 5000;

/**
 * Tracks whether the store answers. Once requests have got no answer for a while, one request a second asks the store on its own. If that
 * gets no answer either, and the store has been silent for `outageAfterMs`, the store counts as down until it answers: further requests
 * fail at once instead of waiting in vain.
 */
export class Outage implements AsyncDisposable {
  readonly #options: OutageOptions;
  readonly #deps: OutageDeps;
  #answeredMs = Number.NEGATIVE_INFINITY;
  #silentSinceMs: number | undefined;
  #isDown = false;
  #asking: { readonly stop: AbortController; readonly ended: Promise<void> } | undefined;
  #closed = false;

  constructor(options: OutageOptions, deps: OutageDeps) {
    this.#options = options;
    this.#deps = deps;
  }

  /** Throws `store_unavailable` while the store is down. */
  check(): void {
    if (!this.#isDown) return;
    const silentMs = Math.round(this.#silentMs());
    throw new CodedError("store_unavailable", "the object store has not responded for a while", { silentMs }, { retryAfterMs: 2000 });
  }

  /** Call this when the store has answered a request, whatever it said. */
  answered(): void {
    this.#answeredMs = this.#deps.clock.monotonic();
    this.#silentSinceMs = undefined;
    this.#isDown = false;
    this.#asking?.stop.abort(new CodedError("cancelled", "the store responds"));
    this.#asking = undefined;
  }

  /** Call this when a request has got no answer although it waited since `sinceMs`. */
  silent(sinceMs: number): void {
    this.#silentSinceMs ??= Math.max(sinceMs, this.#answeredMs);
    // A single connection may break, or hang, while the store is well.
    if (this.#asking || this.#closed || this.#silentMs() < this.#options.outageAfterMs / 4) return;
    const stop = sharedAbortController();
    this.#asking = { stop, ended: this.#ask(stop.signal).catch(() => {}) };
  }

  async [Symbol.asyncDispose](): Promise<void> {
    this.#closed = true;
    this.#asking?.stop.abort(new CodedError("cancelled", "the store is closed"));
    await this.#asking?.ended;
  }

  #silentMs(): number {
    const { clock } = this.#deps;
    return clock.monotonic() - (this.#silentSinceMs ?? clock.monotonic());
  }

  async #ask(signal: AbortSignal): Promise<void> {
    for (;;) {
      using deadline = startDeadline(this.#deps.clock, askTimeoutMs, signal);
      const answered = await this.#deps.ask(deadline.signal).then(
        () => true,
        () => false,
      );
      signal.throwIfAborted();
      if (answered) return this.answered();
      this.#isDown = this.#silentMs() >= this.#options.outageAfterMs;
      await this.#deps.clock.sleep(askEveryMs, signal);
    }
  }
}
