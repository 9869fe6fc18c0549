import { startDeadline } from "../../base/index.ts";
import type { Metrics } from "../../observability/index.ts";
import { PeriodicTask, type TaskDeps, TaskTracker } from "../../tasks/index.ts";
import type { ReadMeter } from "./read-meter.ts";
import { type HeatOptions, type HeatStats, wantedReplicas } from "./wanted-replicas.ts";

export interface HeatWatchDeps extends TaskDeps {
  readonly meter: Pick<ReadMeter, "sample">;
  /** How many nodes own a repository now, and could. Undefined if this node does not own it, so that more owners would not relieve it. */
  readonly ownersOf: (relativePath: string) => Pick<HeatStats, "owners" | "usualOwners" | "nodes"> | undefined;
  /** Makes additional nodes prefetch a repository before they own it. Rejects if `signal` aborts first. */
  readonly prepare: (relativePath: string, replicas: number, signal: AbortSignal) => Promise<void>;
  /** Publishes this node's hot repositories to all nodes, replacing its previous list. Valid for `validMs`. */
  readonly publish: (
    hot: readonly { readonly path: string; readonly replicas: number }[],
    validMs: number,
    signal: AbortSignal,
  ) => Promise<void>;
  readonly metrics: Metrics;
}

const intervalMs = 2000;
const validMs = 60_000;
const renewIntervalMs = 20_000;
/** Other nodes and clients need this time to follow a change. Until then, the samples do not reflect it. */
const cooldownMs = 30_000;
const prepareTimeoutMs = 5 * 60_000;
const maxHot = 16;
const failureLog = { message: "the other nodes do not learn which repositories are hot" };

interface HotState {
  replicas: number;
  /** The replica count that is published. It catches up once the new owners have had the chance to prefetch the repository. */
  published: number;
  changedMs: number;
}

/** Gives a repository with many concurrent reads more owners, and removes them when it cools down. */
export class HeatWatch {
  /** Undefined if no repository ever counts as hot. */
  readonly task: PeriodicTask | undefined;
  readonly #options: HeatOptions;
  readonly #deps: HeatWatchDeps;
  readonly #hot = new Map<string, HotState>();
  #isDirty = false;
  #publishedMs = Number.NEGATIVE_INFINITY;
  readonly #preparing: TaskTracker;

  constructor(options: HeatOptions, deps: HeatWatchDeps) {
    this.#options = options;
    this.#deps = deps;
    this.#preparing = new TaskTracker("hot_repository_prefetch", deps);
    const work = async (signal: AbortSignal) => {
      for (const path of this.#evaluate()) this.#preparing.spawn(this.#prepare(path, signal));
      await this.#publish(signal);
    };
    const onStop = () => this.#preparing.settled();
    this.task =
      options.hotReads === 0
        ? undefined
        : new PeriodicTask({ name: "hot_repositories", intervalMs, jitter: 0.25, work, failureLog, onStop }, deps);
    deps.metrics.gauge("gitaly_cluster_hot_repositories", "Hot repositories for which this node requests more owners", [], (gauge) =>
      gauge.set(this.#hot.size),
    );
  }

  /** Updates the desired replica counts from the read load. Returns the repositories that are to get more owners. */
  #evaluate(): readonly string[] {
    const { meter, ownersOf, clock, logger } = this.#deps;
    const averages = meter.sample();
    const allReads = [...averages.values()].reduce((sum, reads) => sum + reads, 0);
    const nowMs = clock.monotonic();
    const raised: string[] = [];
    for (const path of new Set([...averages.keys(), ...this.#hot.keys()])) {
      const reads = averages.get(path) ?? 0;
      const known = this.#hot.get(path);
      if (!known && (reads <= this.#options.hotReads || this.#hot.size >= maxHot)) continue;
      if (known && (known.published !== known.replicas || nowMs - known.changedMs < cooldownMs)) continue;
      const owners = ownersOf(path);
      const before = known?.replicas ?? 0;
      const replicas = owners ? wantedReplicas(before, { reads, allReads, ...owners }, this.#options) : 0;
      if (replicas === before) continue;
      const fields = { relativePath: path, reads: Math.round(reads * 10) / 10, owners: replicas || owners?.usualOwners };
      if (replicas > before) {
        logger.info("a repository is hot and gets more owners", fields);
        raised.push(path);
      } else logger.info("a hot repository has cooled down and needs fewer owners", fields);
      if (replicas === 0) this.#hot.delete(path);
      else this.#hot.set(path, { replicas, published: Math.min(replicas, before), changedMs: nowMs });
      this.#isDirty ||= replicas < before;
    }
    return raised;
  }

  /** A new owner with a cold cache would make its first clients wait. Proceeds anyway after the warm-up timeout. */
  async #prepare(path: string, signal: AbortSignal): Promise<void> {
    const { prepare, clock, logger } = this.#deps;
    const hot = this.#hot.get(path);
    if (!hot) return;
    using deadline = startDeadline(clock, prepareTimeoutMs, signal);
    await prepare(path, hot.replicas, deadline.signal).catch((error: unknown) => {
      if (!signal.aborted) logger.info("a hot repository gets owners that do not have all of it yet", { relativePath: path, error });
    });
    hot.published = hot.replicas;
    hot.changedMs = clock.monotonic();
    this.#isDirty = true;
  }

  async #publish(signal: AbortSignal): Promise<void> {
    const nowMs = this.#deps.clock.monotonic();
    const hot = [...this.#hot].filter(([, { published }]) => published > 0).map(([path, { published }]) => ({ path, replicas: published }));
    if (!this.#isDirty && (hot.length === 0 || nowMs - this.#publishedMs < renewIntervalMs)) return;
    this.#isDirty = false;
    try {
      await this.#deps.publish(hot, validMs, signal);
      this.#publishedMs = nowMs;
    } catch (error) {
      this.#isDirty = true;
      throw error;
    }
  }
}
