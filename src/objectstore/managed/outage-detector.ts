import { type Clock, CodedError, sharedAbortController, startDeadline } from "../../base/index.ts";
import { type MonitorDeps, TaskTracker } from "../../tasks/index.ts";
import { describeFailure } from "../common/bucket-failure.ts";

export interface OutageOptions {
  /** The store counts as down once it has responded to no request for this long, in milliseconds. Default 10,000. */
  readonly outageAfterMs: number;
}

export interface OutageDeps extends MonitorDeps {
  readonly clock: Clock;
  /** Sends a small request. Rejects if the store does not respond. */
  readonly ping: (signal: AbortSignal) => Promise<unknown>;
}

const pingIntervalMs = 1000;
const pingTimeoutMs = 5000;

/**
 * A circuit breaker for the store. Once requests have had no response for a while, it pings the store every second. If a ping fails too,
 * and the store has been silent for `outageAfterMs`, the store counts as down until it responds: further requests fail fast.
 */
export class OutageDetector implements AsyncDisposable {
  readonly #options: OutageOptions;
  readonly #deps: OutageDeps;
  #respondedAtMs = Number.NEGATIVE_INFINITY;
  #silentSinceMs: number | undefined;
  #isDown = false;
  /** Why the last ping failed, unless it timed out. */
  #cause: string | undefined;
  #pinging: AbortController | undefined;
  #closed = false;
  readonly #pings: TaskTracker;

  constructor(options: OutageOptions, deps: OutageDeps) {
    this.#options = options;
    this.#deps = deps;
    this.#pings = new TaskTracker("store_outage_ping", deps);
  }

  /** Throws `store_unavailable` while the store is down. */
  check(): void {
    if (!this.#isDown) return;
    const fields = { silentMs: Math.round(this.#silentMs()), ...(this.#cause === undefined ? {} : { answer: this.#cause }) };
    throw new CodedError("store_unavailable", "the object store has not responded for a while", fields, { retryAfterMs: 2000 });
  }

  /** Call this when the store has responded to a request, with any status. */
  noteResponse(): void {
    this.#respondedAtMs = this.#deps.clock.monotonic();
    this.#silentSinceMs = undefined;
    this.#isDown = false;
    this.#pinging?.abort(new CodedError("cancelled", "the store responds"));
    this.#pinging = undefined;
  }

  /** Call this when a request that has waited since `sinceMs` got no response. */
  noteSilence(sinceMs: number): void {
    this.#silentSinceMs ??= Math.max(sinceMs, this.#respondedAtMs);
    // A single connection may break or hang while the store is healthy.
    if (this.#pinging || this.#closed || this.#silentMs() < this.#options.outageAfterMs / 4) return;
    this.#pinging = sharedAbortController();
    this.#pings.spawn(this.#pingLoop(this.#pinging.signal));
  }

  async [Symbol.asyncDispose](): Promise<void> {
    this.#closed = true;
    this.#pinging?.abort(new CodedError("cancelled", "the store is closed"));
    await this.#pings.settled();
  }

  #silentMs(): number {
    const { clock } = this.#deps;
    return clock.monotonic() - (this.#silentSinceMs ?? clock.monotonic());
  }

  async #pingLoop(signal: AbortSignal): Promise<void> {
    for (;;) {
      using deadline = startDeadline(this.#deps.clock, pingTimeoutMs, signal);
      const responded = await this.#deps.ping(deadline.signal).then(
        () => true,
        (error: unknown) => {
          this.#cause = CodedError.is(error, "store_unavailable") ? describeFailure(error) : undefined;
          return false;
        },
      );
      signal.throwIfAborted();
      if (responded) return this.noteResponse();
      this.#isDown = this.#silentMs() >= this.#options.outageAfterMs;
      await this.#pings.pause(this.#deps.clock.sleep(pingIntervalMs, signal));
    }
  }
}
