import { CodedError, ProcessKeepAlive } from "../base/index.ts";

/** The calls of a load balancer that have not ended. They keep the process alive; idle connections and checks do not. */
export class RunningCalls {
  readonly #hold = new ProcessKeepAlive();
  #count = 0;
  #refusing = false;
  #onNone: (() => void) | undefined;

  /** Counts a call. End it with `finish`. Throws after `end`. */
  begin(): void {
    if (this.#refusing) throw closedError();
    this.#add();
  }

  finish(): void {
    if (--this.#count > 0) return;
    this.#hold.unref();
    this.#onNone?.();
  }

  /** Runs `work` as a call. */
  async track<T>(work: () => Promise<T>): Promise<T> {
    this.begin();
    try {
      return await work();
    } finally {
      this.finish();
    }
  }

  /** Runs work that completes earlier calls, such as storing their position. It counts as a call but is never refused. */
  async complete<T>(work: () => Promise<T>): Promise<T> {
    this.#add();
    try {
      return await work();
    } finally {
      this.finish();
    }
  }

  /** Refuses new calls, waits for the running ones, and then for `work`. */
  async end(work: () => Promise<void>): Promise<void> {
    this.#refusing = true;
    if (this.#count > 0) {
      await new Promise<void>((resolve) => {
        this.#onNone = resolve;
      });
    }
    this.#hold.ref();
    try {
      await work();
    } finally {
      this.#hold[Symbol.dispose]();
    }
  }

  #add(): void {
    if (this.#count++ === 0) this.#hold.ref();
  }
}

/** The error for calls after `close`, and for those that `destroy` ends. */
export function closedError(): CodedError {
  return new CodedError("failed_precondition", "the load balancer is closed");
}
