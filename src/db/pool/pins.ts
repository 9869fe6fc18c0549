import { type AddedLater, type Clock, CodedError, Semaphore, startDeadline } from "../../base/index.ts";
import type { Logger } from "../../observability/index.ts";

export interface PinsOptions {
  readonly poolSize: number;
  readonly maxQueuedPerServer: number;
  readonly queueTimeoutMs?: AddedLater;
}

/** Pinned clients have connections beyond the pool's size, so their number needs a limit of its own. */
const pinsPerConnection = 4;
const maxLoggedReasons = 100;

/** Limits and reports the clients that keep a connection until they are released. */
export class Pins {
  readonly #limit: number;
  readonly #waitMs: number;
  readonly #permits: Semaphore;
  readonly #deps: { readonly clock: Clock; readonly logger: Logger };
  readonly #logged = new Set<string>();

  constructor({ poolSize, maxQueuedPerServer, queueTimeoutMs }: PinsOptions, deps: { readonly clock: Clock; readonly logger: Logger }) {
    this.#limit = poolSize * pinsPerConnection;
    this.#waitMs = queueTimeoutMs;
    this.#permits = new Semaphore(this.#limit, maxQueuedPerServer);
    this.#deps = deps;
  }

  /** Undefined if no more clients may be pinned now. */
  tryAcquire(reason: string): Disposable | undefined {
    this.#log(reason);
    return this.#permits.tryAcquire();
  }

  /** Waits until one more client may be pinned. Errors: `database_unavailable`, the signal's reason. */
  async acquire(reason: string, signal: AbortSignal): Promise<Disposable> {
    using deadline = startDeadline(this.#deps.clock, this.#waitMs, signal);
    return await this.#permits.acquire(deadline.signal).catch(() => {
      signal.throwIfAborted();
      const message = "too many clients are pinned to a connection; release them, declare pureFunctions, or raise poolSize";
      throw new CodedError("database_unavailable", message, { reason, limit: this.#limit }, { retryAfterMs: 1000 });
    });
  }

  /**
   * Waits in the background, for half the time that callers wait for the connection which the client holds meanwhile. Disposing the result
   * ends the wait or releases the permit.
   */
  acquireLater(onResult: (isGranted: boolean) => void): Disposable {
    const disposed = new AbortController();
    const deadline = startDeadline(this.#deps.clock, this.#waitMs / 2, disposed.signal);
    const acquiring = this.#permits.acquire(deadline.signal).catch(() => undefined);
    void acquiring.then((permit) => {
      deadline[Symbol.dispose]();
      if (disposed.signal.aborted) return;
      if (!permit) this.#deps.logger.warn("too many clients are pinned; one of them lost its connection", { limit: this.#limit });
      onResult(permit !== undefined);
    });
    return {
      [Symbol.dispose]: () => {
        disposed.abort();
        void acquiring.then((permit) => permit?.[Symbol.dispose]());
      },
    };
  }

  /** Reports a client that was released while it held session-level advisory locks. */
  droppedLocks(locks: number): void {
    this.#deps.logger.warn(
      "a released client loses its advisory locks; keep the client until you unlock, or use pg_advisory_xact_lock in a transaction",
      { locks },
    );
  }

  #log(reason: string): void {
    if (this.#logged.has(reason) || this.#logged.size >= maxLoggedReasons) return;
    this.#logged.add(reason);
    this.#deps.logger.info(
      "a client keeps its connection until it is released; if the cause is a stateless function, list it in pureFunctions",
      {
        reason,
      },
    );
  }
}
