import { startDeadline } from "../../base/index.ts";
import type { Gauge, Metrics } from "../../observability/index.ts";
import { PeriodicTask, type TaskDeps } from "../../tasks/index.ts";
import type { MemberViews } from "../membership/member-view.ts";
import type { Membership } from "../membership/membership.ts";
import type { NodeStatus } from "../node-status.ts";
import type { LoadFigures } from "./load-meter.ts";
import { initialWeight, nextWeight, type WeightState, weightShares } from "./weight-rule.ts";

export interface LoadWatchOptions {
  /** The node's configured weight. */
  readonly weight: number;
  /** Whether the weight adapts to the load. If not, the load is only announced. */
  readonly adaptsWeight: boolean;
}

export interface LoadWatchDeps extends TaskDeps {
  readonly metrics: Metrics;
  readonly status: Pick<NodeStatus, "state">;
  readonly views: Pick<MemberViews, "current">;
  readonly membership: Pick<Membership, "setLoad">;
  /** Has the next owners fetch what they take over once this node has the smaller `weight`. Never rejects. */
  readonly shed: (weight: number, signal: AbortSignal) => Promise<void>;
  /** The load since the last call. */
  readonly read: () => LoadFigures;
}

const intervalMs = 2000;
/** Event loop lag at which a process counts as saturated. */
const saturatedLagMs = 200;
/** The load is announced in steps of this size, only for large enough changes, and at a limited rate. */
const percentStep = 10;
const minPercentChange = 7.5;
const announceEveryMs = 15_000;
/** How long the others may take to fetch what they take over. An overloaded node cannot wait for all of it. */
const shedTimeoutMs = 30_000;

/** Announces this node's load, and sheds repositories while it is overloaded. */
export class LoadWatch {
  readonly task: PeriodicTask;
  readonly #options: LoadWatchOptions;
  readonly #deps: LoadWatchDeps;
  readonly #load: Gauge;
  readonly #part: Gauge;
  readonly #weight: Gauge;
  #state: WeightState;
  #announced = { percent: 0, atMs: Number.NEGATIVE_INFINITY };

  constructor(options: LoadWatchOptions, deps: LoadWatchDeps) {
    this.#options = options;
    this.#deps = deps;
    const { metrics } = deps;
    this.#load = metrics.gauge("gitaly_cluster_load", "Smoothed load of the node: 0 is idle, 1 is saturated");
    this.#part = metrics.gauge("gitaly_cluster_load_part", "Current load of the node, by resource", ["part"]);
    this.#weight = metrics.gauge("gitaly_cluster_weight", "Effective weight of the node in the ring");
    this.#weight.set(options.weight);
    this.#state = initialWeight(deps.clock.monotonic());
    this.task = new PeriodicTask({ name: "load_sample", intervalMs, work: (signal, lateMs) => this.#sample(lateMs, signal) }, deps);
  }

  async #sample(lagMs: number, signal: AbortSignal): Promise<void> {
    const { clock, status, read } = this.#deps;
    // A member that has left must not announce itself again.
    if (status.state === "draining") return;
    const measured = read();
    const figures = { ...measured, eventLoop: Math.max(measured.eventLoop, lagMs / saturatedLagMs) };
    for (const [part, value] of Object.entries(figures)) this.#part.set(value, { part });
    const before = this.#state;
    const sample = { atMs: clock.monotonic(), load: Math.max(...Object.values(figures)), others: this.#averagePeerLoad() };
    this.#state = nextWeight(before, sample);
    this.#load.set(this.#state.load);
    if (this.#state.step !== before.step) await this.#changeWeight(figures, signal);
    else this.#announceLoad(sample.atMs);
  }

  /** The average load of the other nodes that can take repositories. Undefined if none reports one, or if this node may not shed. */
  #averagePeerLoad(): number | undefined {
    const { status, views } = this.#deps;
    if (!this.#options.adaptsWeight || status.state !== "ready") return undefined;
    const { members, self } = views.current;
    const others = members.filter(({ name, status, weight }) => name !== self && status === "ready" && weight > 0);
    const known = others.flatMap(({ loadPercent }) => loadPercent ?? []);
    return known.length === 0 ? undefined : known.reduce((sum, percent) => sum + percent, 0) / known.length / 100;
  }

  async #changeWeight(figures: LoadFigures, signal: AbortSignal): Promise<void> {
    const { clock, logger, status, shed } = this.#deps;
    const weight = this.#options.weight * this.#weightShare;
    const load = rounded(this.#state.load);
    const parts = Object.fromEntries(Object.entries(figures).map(([part, value]) => [part, rounded(value)]));
    const message = this.#state.lastChange === "down" ? "the node is overloaded and lowers its weight" : "the node raises its weight again";
    logger.info(message, { weight, configuredWeight: this.#options.weight, load, parts });
    if (this.#state.lastChange === "down") {
      using deadline = startDeadline(clock, shedTimeoutMs, signal);
      await shed(weight, deadline.signal);
      // The node may have begun to leave meanwhile.
      if (status.state !== "ready") return;
    }
    this.#weight.set(weight);
    this.#announce();
  }

  #announceLoad(atMs: number): void {
    const { percent, atMs: lastMs } = this.#announced;
    if (atMs - lastMs < announceEveryMs || Math.abs(this.#state.load * 100 - percent) < minPercentChange) return;
    this.#announce();
  }

  #announce(): void {
    const percent = Math.round((this.#state.load * 100) / percentStep) * percentStep;
    this.#announced = { percent, atMs: this.#deps.clock.monotonic() };
    this.#deps.membership.setLoad({ percent, weightShare: this.#weightShare });
  }

  get #weightShare(): number {
    return weightShares[this.#state.step] ?? 1;
  }
}

const rounded = (value: number) => Math.round(value * 100) / 100;
