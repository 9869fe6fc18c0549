import { defaultPlacement, type Placement } from "../base/index.ts";
import { PeriodicTask, type TaskDeps } from "../tasks/index.ts";

export interface PlacementsOptions {
  /** Polling interval. Default 5000 ms. */
  readonly intervalMs: number;
  /** Maximum number of cached placements. Default 200,000. */
  readonly maxKnown: number;
}

export interface PlacementsDeps extends TaskDeps {
  /** Reads at most `limit` placements. */
  readonly read: (limit: number, signal: AbortSignal) => Promise<ReadonlyMap<string, Placement>>;
}

/** The maximum share of time spent reading. */
const maxDutyCycle = 1 / 10;

/**
 * Caches the placements that differ from the cluster's default. Calls read the cache; a task refreshes it. While the database does not
 * respond, the last result applies.
 */
export class Placements {
  readonly task: PeriodicTask;
  readonly #options: PlacementsOptions;
  readonly #deps: PlacementsDeps;
  #known: ReadonlyMap<string, Placement> = new Map();
  /** How long the last read took; 0 if it failed, so that it is repeated soon. */
  #readMs = 0;

  constructor(options: PlacementsOptions, deps: PlacementsDeps) {
    this.#options = options;
    this.#deps = deps;
    const intervalMs = () => Math.max(options.intervalMs, this.#readMs / maxDutyCycle);
    const failureLog = { message: "cannot read repository placements from the database" };
    this.task = new PeriodicTask(
      { name: "placements", intervalMs, firstDelayMs: 0, jitter: 0.25, work: (signal) => this.#read(signal), failureLog },
      deps,
    );
  }

  of(path: string): Placement {
    return this.#known.get(path) ?? defaultPlacement;
  }

  /**
   * Triggers a refresh now. Does nothing while there are more placements than a node caches, so that pushes to the uncached repositories do
   * not each reread all of them.
   */
  refresh(): void {
    if (this.#known.size < this.#options.maxKnown) this.task.wake();
  }

  async #read(signal: AbortSignal): Promise<void> {
    const { clock, logger, read } = this.#deps;
    const { maxKnown } = this.#options;
    const startedMs = clock.monotonic();
    this.#readMs = 0;
    const known = await read(maxKnown, signal);
    if (known.size >= maxKnown && this.#known.size < maxKnown) {
      logger.warn("more repositories have a custom placement than a node can track; the rest use the cluster's default", {
        kept: maxKnown,
      });
    }
    this.#known = known;
    this.#readMs = clock.monotonic() - startedMs;
  }
}
