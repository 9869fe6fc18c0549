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

/** The repositories whose placement differs from the one that this node read before. */
export type PlacementChanges = readonly { readonly path: string; readonly before: Placement; readonly now: Placement }[];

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
  #hasRead = false;
  readonly #listeners = new Set<(changes: PlacementChanges) => void>();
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

  /** Calls `listener` after each refresh that finds changes, until disposed. The first read finds none. */
  onChanges(listener: (changes: PlacementChanges) => void): Disposable {
    this.#listeners.add(listener);
    return { [Symbol.dispose]: () => void this.#listeners.delete(listener) };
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
    // Beyond the limit, each read may return other rows.
    const changes = this.#hasRead && known.size < maxKnown ? changesBetween(this.#known, known) : [];
    this.#known = known;
    this.#hasRead = true;
    this.#readMs = clock.monotonic() - startedMs;
    if (changes.length > 0) for (const listener of this.#listeners) listener(changes);
  }
}

function changesBetween(earlier: ReadonlyMap<string, Placement>, later: ReadonlyMap<string, Placement>): PlacementChanges {
  const changes: PlacementChanges[number][] = [];
  for (const [path, now] of later) {
    const before = earlier.get(path) ?? defaultPlacement;
    const isSame =
      before.replicas === now.replicas &&
      before.zone === now.zone &&
      before.pinned === now.pinned &&
      before.hotReplicas === now.hotReplicas;
    if (!isSame) changes.push({ path, before, now });
  }
  for (const [path, before] of earlier) if (!later.has(path)) changes.push({ path, before, now: defaultPlacement });
  return changes;
}
