import { abortable } from "../../base/index.ts";
import type { Logger } from "../../observability/index.ts";
import { type MonitorDeps, TaskTracker } from "../../tasks/index.ts";

/** Tracks catalog updates that still run after the response to their write, by repository path. */
export class PendingCatalogUpdates implements AsyncDisposable {
  readonly #logger: Logger;
  readonly #paths = new Map<Promise<void>, string>();
  readonly #updates: TaskTracker;

  constructor(deps: { readonly logger: Logger } & MonitorDeps) {
    this.#logger = deps.logger;
    this.#updates = new TaskTracker("catalog_update", deps);
  }

  /** Adds an update. If `work` fails, logs the error. */
  add(path: string, work: Promise<void>): void {
    const update = work
      .catch((error: unknown) => this.#logger.warn("the catalog has no note of a generation", { error }))
      .finally(() => this.#paths.delete(update));
    this.#paths.set(this.#updates.track(update), path);
  }

  /** Resolves when all updates added for `path` so far have ended, or when `signal` aborts. */
  async ended(path: string, signal: AbortSignal): Promise<void> {
    const updates = [...this.#paths].filter(([, about]) => about === path).map(([update]) => update);
    await abortable(Promise.all(updates), signal).catch(() => {});
  }

  async [Symbol.asyncDispose](): Promise<void> {
    await this.#updates.settled();
  }
}
