import { LRUCache } from "lru-cache";
import { abortable, type Clock, CodedError, sharedAbortController, startDeadline } from "../base/index.ts";

export interface LastingWorkOptions {
  /** How long a caller waits. Git-lfs gives up a connection that is silent for 30 s. */
  readonly patienceMs: number;
}

/**
 * Work that takes longer than a client waits, for example to check an upload of many gigabytes. It goes on after the client has left, and the
 * client asks again.
 */
export class LastingWork implements AsyncDisposable {
  readonly #options: LastingWorkOptions;
  readonly #clock: Clock;
  readonly #stop = sharedAbortController();
  readonly #running = new Map<string, Promise<void>>();
  /** Failures that nobody has heard of. */
  readonly #failures = new LRUCache<string, { readonly error: unknown }>({ max: 1000 });

  constructor(options: LastingWorkOptions, deps: { readonly clock: Clock }) {
    this.#options = options;
    this.#clock = deps.clock;
  }

  /** Starts work whose signal aborts only when the node stops. Does nothing and returns false if work with this name runs already. */
  start(name: string, work: (signal: AbortSignal) => Promise<void>): boolean {
    if (this.#running.has(name)) return false;
    this.#failures.delete(name);
    const running = work(this.#stop.signal)
      .catch((error: unknown) => void this.#failures.set(name, { error }))
      .finally(() => this.#running.delete(name));
    this.#running.set(name, running);
    return true;
  }

  /**
   * Waits for the work with this name. Resolves with false if there is none. Errors: those of the work, once; `limit_exceeded` with
   * `fields.busy` if it takes longer than a client waits.
   */
  async join(name: string, signal: AbortSignal): Promise<boolean> {
    const running = this.#running.get(name);
    if (running) await this.#wait(running, signal);
    const failure = this.#failures.get(name);
    if (!failure) return running !== undefined;
    this.#failures.delete(name);
    throw failure.error;
  }

  async [Symbol.asyncDispose](): Promise<void> {
    this.#stop.abort(new CodedError("node_unavailable", "the node is shutting down"));
    await Promise.all(this.#running.values());
  }

  async #wait(running: Promise<void>, signal: AbortSignal): Promise<void> {
    using patience = startDeadline(this.#clock, this.#options.patienceMs, signal);
    try {
      await abortable(running, patience.signal);
    } catch (error) {
      if (signal.aborted || !CodedError.is(error, "deadline_exceeded")) throw error;
      throw new CodedError("limit_exceeded", "the node is still storing the LFS object; retry", { busy: true }, { retryAfterMs: 5000 });
    }
  }
}
