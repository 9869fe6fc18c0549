import type { Clock } from "../../base/index.ts";
import type { Logger, Metrics } from "../../observability/index.ts";
import type { RepositoryCheck } from "../../repository/index.ts";
import type { Warmer } from "./warmer.ts";

/** A repository that the node will own. */
export interface WantedRepository {
  readonly path: string;
  readonly sizeBytes: number;
}

export interface WarmUpOptions {
  /** Limit for the total size of the repositories, whether fetched or already cached. */
  readonly maxBytes: number;
}

export interface WarmUpDeps {
  /** Finds the repositories that this node will own, the most important first. */
  readonly find: (signal: AbortSignal) => Promise<readonly WantedRepository[]>;
  readonly warmer: Pick<Warmer, "warm">;
  readonly clock: Clock;
  readonly logger: Logger;
  readonly metrics: Metrics;
  /** Called with 0, 10, 20, … percent. */
  readonly onProgress: (percent: number) => void;
}

const stepPercent = 10;

/** Returns the repositories, in order, that fit into `maxBytes` together. One that does not fit is skipped. */
export function chooseWarmUp(wanted: readonly WantedRepository[], maxBytes: number): readonly WantedRepository[] {
  let leftBytes = maxBytes;
  return wanted.filter(({ sizeBytes }) => {
    if (sizeBytes > leftBytes) return false;
    leftBytes -= sizeBytes;
    return true;
  });
}

/** Prefetches what a node will own before it joins the ring, and what it gains later. */
export class WarmUp {
  readonly #options: WarmUpOptions;
  readonly #deps: WarmUpDeps;
  #total = 0;
  #done = 0;
  #message = "";

  constructor(options: WarmUpOptions, deps: WarmUpDeps) {
    this.#options = options;
    this.#deps = { ...deps, logger: deps.logger.child({ part: "warm-up" }) };
    deps.metrics.gauge("gitaly_cluster_warm_up_left", "Repositories that this node has yet to prefetch during warm-up", [], (gauge) =>
      gauge.set(this.#total - this.#done),
    );
  }

  /** What the node fetches now, or has fetched. */
  get check(): RepositoryCheck {
    const running = this.#done < this.#total ? `${this.#done} of ${this.#total} repositories fetched` : this.#message;
    return { name: "warm_up", ok: true, message: running };
  }

  /** Fetches the repositories. Never rejects: what is missing is fetched on demand. */
  async run(signal: AbortSignal, find = this.#deps.find): Promise<void> {
    const { clock, logger } = this.#deps;
    const startedMs = clock.monotonic();
    try {
      const wanted = await find(signal);
      const chosen = chooseWarmUp(wanted, this.#options.maxBytes);
      if (chosen.length === 0) return;
      this.#total = chosen.length;
      this.#done = 0;
      logger.info("fetching the repositories that this node will own", {
        repositories: chosen.length,
        leftOut: wanted.length - chosen.length,
      });
      const { fetchedBytes, failed } = await this.#fetch(chosen, signal);
      const seconds = Math.round((clock.monotonic() - startedMs) / 1000);
      this.#message = `${chosen.length - failed} of ${chosen.length} repositories fetched in ${seconds} s`;
      logger.info("warm", { repositories: chosen.length, failed, fetchedBytes, seconds });
    } catch (error) {
      if (!signal.aborted) logger.warn("the repositories that this node will own were not prefetched", { error });
    } finally {
      this.#total = this.#done;
    }
  }

  async #fetch(chosen: readonly WantedRepository[], signal: AbortSignal): Promise<{ fetchedBytes: number; failed: number }> {
    let fetchedBytes = 0;
    let failed = 0;
    let reportedPercent = 0;
    this.#deps.onProgress(0);
    const paths = chosen.map(({ path }) => path);
    for await (const warmed of this.#deps.warmer.warm(paths, signal)) {
      this.#done++;
      fetchedBytes += warmed.fetchedBytes;
      if (warmed.problem !== "") failed++;
      const percent = Math.floor((this.#done / this.#total) * (100 / stepPercent)) * stepPercent;
      if (percent > reportedPercent) this.#deps.onProgress(percent);
      reportedPercent = percent;
    }
    return { fetchedBytes, failed };
  }
}
