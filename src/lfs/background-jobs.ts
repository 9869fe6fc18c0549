import { LRUCache } from "lru-cache";
import { abortable, type Clock, CodedError, sharedAbortController, startDeadline } from "../base/index.ts";
import { type MonitorDeps, TaskTracker } from "../tasks/index.ts";

export interface BackgroundJobsOptions {
  /** How long a caller waits. Git-lfs closes a connection that is idle for 30 s. */
  readonly maxWaitMs: number;
}

/**
 * Jobs that take longer than a client waits, for example verifying an upload of many gigabytes. They continue after the client has
 * disconnected, and the client retries.
 */
export class BackgroundJobs implements AsyncDisposable {
  readonly #options: BackgroundJobsOptions;
  readonly #clock: Clock;
  readonly #stop = sharedAbortController();
  readonly #running = new Map<string, Promise<void>>();
  /** Failures that were not reported to a caller yet. */
  readonly #failures = new LRUCache<string, { readonly error: unknown }>({ max: 1000 });
  readonly #jobs: TaskTracker;

  constructor(options: BackgroundJobsOptions, deps: { readonly clock: Clock } & MonitorDeps) {
    this.#options = options;
    this.#clock = deps.clock;
    this.#jobs = new TaskTracker("lfs_upload", deps);
  }

  /**
   * Starts a job whose signal aborts only when the node stops. Does nothing and returns false if a job with this name is already running.
   */
  start(name: string, work: (signal: AbortSignal) => Promise<void>): boolean {
    if (this.#running.has(name)) return false;
    this.#failures.delete(name);
    const running = work(this.#stop.signal)
      .catch((error: unknown) => void this.#failures.set(name, { error }))
      .finally(() => this.#running.delete(name));
    this.#running.set(name, this.#jobs.track(running));
    return true;
  }

  /**
   * Waits for the job with this name. Resolves with false if there is none. Errors: those of the job, once; `limit_exceeded` with
   * `fields.busy` if it takes longer than `maxWaitMs`.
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
    await this.#jobs.settled();
  }

  async #wait(running: Promise<void>, signal: AbortSignal): Promise<void> {
    using deadline = startDeadline(this.#clock, this.#options.maxWaitMs, signal);
    try {
      await abortable(running, deadline.signal);
    } catch (error) {
      if (signal.aborted || !CodedError.is(error, "deadline_exceeded")) throw error;
      throw new CodedError("limit_exceeded", "the node is still storing the LFS object; retry", { busy: true }, { retryAfterMs: 5000 });
    }
  }
}
