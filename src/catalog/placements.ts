import { abortable, type Clock, defaultPlacement, deferred, type Placement, type Random, startDeadline } from "../base/index.ts";
import type { Logger } from "../observability/index.ts";

export interface PlacementsOptions {
  /** Polling interval. Default 5000 ms. */
  readonly intervalMs: number;
  /** Maximum number of cached placements. Default 200,000. */
  readonly maxKnown: number;
}

export interface PlacementsDeps {
  /** Resolves once there is a table to read. */
  readonly ready: Promise<void>;
  /** Reads at most `limit` placements. */
  readonly read: (limit: number, signal: AbortSignal) => Promise<ReadonlyMap<string, Placement>>;
  readonly clock: Clock;
  readonly random: Random;
  readonly logger: Logger;
}

/** The maximum share of time spent reading. */
const maxDutyCycle = 1 / 10;

/**
 * Caches the placements that differ from the cluster's default. Calls read the cache; a loop refreshes it. While the database does not
 * respond, the last result applies.
 */
export class Placements {
  readonly #options: PlacementsOptions;
  readonly #deps: PlacementsDeps;
  #known: ReadonlyMap<string, Placement> = new Map();
  #wake = deferred();

  constructor(options: PlacementsOptions, deps: PlacementsDeps) {
    this.#options = options;
    this.#deps = deps;
  }

  of(path: string): Placement {
    return this.#known.get(path) ?? defaultPlacement;
  }

  /**
   * Triggers a refresh now. Does nothing while there are more placements than a node caches, so that pushes to the uncached repositories do
   * not each reread all of them.
   */
  refresh(): void {
    if (this.#known.size < this.#options.maxKnown) this.#wake.resolve();
  }

  /** Refreshes the cache until `signal` aborts. Never rejects. */
  async run(signal: AbortSignal): Promise<void> {
    const { clock, random, logger } = this.#deps;
    const { intervalMs, maxKnown } = this.#options;
    await abortable(this.#deps.ready, signal).catch(() => {});
    for (let failures = 0; !signal.aborted; ) {
      this.#wake = deferred();
      const startedMs = clock.monotonic();
      let restMs = intervalMs;
      try {
        const known = await this.#deps.read(maxKnown, signal);
        if (known.size >= maxKnown && this.#known.size < maxKnown) {
          logger.warn("more repositories have a custom placement than a node can track; the rest use the cluster's default", {
            kept: maxKnown,
          });
        }
        this.#known = known;
        failures = 0;
        restMs = Math.max(intervalMs, (clock.monotonic() - startedMs) / maxDutyCycle);
      } catch (error) {
        if (!signal.aborted && failures++ === 0) logger.warn("cannot read repository placements from the database", { error });
      }
      using rest = startDeadline(clock, restMs * (0.75 + random.float() / 2), signal);
      await abortable(this.#wake.promise, rest.signal).catch(() => {});
    }
  }
}
