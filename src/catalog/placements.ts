import { abortable, type Clock, defaultPlacement, type Placement, type Random, startDeadline } from "../base/index.ts";
import type { Logger } from "../observability/index.ts";
import { deferred } from "./deferred.ts";

export interface PlacementsOptions {
  /** Time between two looks at the database. Default 5000 ms. */
  readonly intervalMs: number;
  /** The most repositories whose placement is known. Default 200,000. */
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

/** Reading may take this part of the time at most. */
const greatestShare = 1 / 10;

/**
 * What this node knows of the repositories that are not served as the cluster's default says. Calls read it; a loop renews it. While the database does
 * not answer, the last answer counts.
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

  /** Has the loop look now. Does nothing while there are more placements than a node keeps, so that pushes to the others do not read all of them. */
  renew(): void {
    if (this.#known.size < this.#options.maxKnown) this.#wake.resolve();
  }

  /** Renews what is known until `signal` aborts. Never rejects. */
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
        restMs = Math.max(intervalMs, (clock.monotonic() - startedMs) / greatestShare);
      } catch (error) {
        if (!signal.aborted && failures++ === 0) logger.warn("cannot read repository placements from the database", { error });
      }
      using rest = startDeadline(clock, restMs * (0.75 + random.float() / 2), signal);
      await abortable(this.#wake.promise, rest.signal).catch(() => {});
    }
  }
}
