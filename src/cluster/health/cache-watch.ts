import { abortable, startDeadline } from "../../base/index.ts";
import { PeriodicTask, type TaskDeps } from "../../tasks/index.ts";
import type { NodeStatus } from "../node-status.ts";

export interface CacheWatchDeps extends TaskDeps {
  readonly status: NodeStatus;
  /** Why the cache cannot store repositories now; "" when it can. Never rejects. */
  readonly probe: () => Promise<string>;
}

const intervalMs = 4000;
/** The check writes one small file without syncing it, which even a busy disk does much faster. */
const timeoutMs = 9000;

/** Writes to `status` whether the cache can store repositories. */
export class CacheWatch {
  readonly task: PeriodicTask;
  readonly #deps: CacheWatchDeps;
  /** A check on a hung disk holds a thread, so no second one starts. */
  #pending: Promise<string> | undefined;

  constructor(deps: CacheWatchDeps) {
    this.#deps = deps;
    this.task = new PeriodicTask({ name: "cache_check", intervalMs, work: (signal) => this.#check(signal) }, deps);
  }

  async #check(signal: AbortSignal): Promise<void> {
    const { clock, logger, status } = this.#deps;
    this.#pending ??= this.#deps.probe().finally(() => {
      this.#pending = undefined;
    });
    using deadline = startDeadline(clock, timeoutMs, signal);
    const error = await abortable(this.#pending, deadline.signal).catch(
      () => "the cache's disk does not respond: check cache.dir and its disk",
    );
    if (signal.aborted) return;
    if (error !== "" && status.cacheError === "") logger.error("the cache can take no repositories", { reason: error });
    status.cacheError = error;
  }
}
