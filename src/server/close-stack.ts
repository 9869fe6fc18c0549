import { sharedAbortController } from "../base/index.ts";
import type { Logger } from "../observability/index.ts";
import type { PeriodicTask } from "../tasks/index.ts";

/** Closes what a node has opened, in reverse order. If one component fails to close, the others are still closed. */
export class CloseStack {
  readonly #logger: Logger;
  readonly #entries: { name: string; close: () => unknown }[] = [];

  constructor(logger: Logger) {
    this.#logger = logger;
  }

  /** Registers how to close `part` and returns it. */
  use<T>(name: string, part: T, close: (part: T) => unknown): T {
    this.#entries.push({ name, close: () => close(part) });
    return part;
  }

  /** Runs a task until its turn comes to close. */
  run(task: PeriodicTask): void {
    const stop = sharedAbortController();
    const stopped = task.run(stop.signal);
    this.use(task.name, stop, () => {
      stop.abort();
      return stopped;
    });
  }

  /** Closes everything. A later call closes the parts that were added since. */
  async close(): Promise<void> {
    for (let entry = this.#entries.pop(); entry; entry = this.#entries.pop()) {
      try {
        await entry.close();
      } catch (error) {
        this.#logger.error("a part did not close cleanly", { part: entry.name, error });
      }
    }
  }
}

/** The third argument of `use` for a part that is `AsyncDisposable`. */
export const disposeAsync = (part: AsyncDisposable): PromiseLike<void> => part[Symbol.asyncDispose]();

/** The same for a part that is `Disposable`. */
export const dispose = (part: Disposable): void => part[Symbol.dispose]();
