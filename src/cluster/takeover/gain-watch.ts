import { backoffMs, linkSignals } from "../../base/index.ts";
import type { Ring } from "../../ring/index.ts";
import { ringWith, ringWithout } from "../../routing/index.ts";
import { PeriodicTask, type TaskDeps } from "../../tasks/index.ts";
import type { MemberViews } from "../membership/member-view.ts";

export interface GainWatchDeps extends TaskDeps {
  readonly views: Pick<MemberViews, "current" | "onChange" | "setEarlierRing">;
  /** Fetches what this node owns in `now` and did not own in `before`. Never rejects. */
  readonly prefetch: (before: Ring, now: Ring, signal: AbortSignal) => Promise<void>;
}

/** Members that fail together share one prefetch. */
const settleMs = 1000;
/** The pause between two prefetches doubles, so that a member that flaps causes few. */
const pauses = { firstMs: 5000, maxMs: 60_000, resetAfterMs: 300_000 };
/** How long reads prefer the earlier owners. Nodes do not learn when another has finished. */
const preferEarlierMs = 30_000;

/**
 * Prefetches the repositories that this node gains from a change of the ring that nobody could prepare: a crash, a withdrawal, or another
 * weight, zone or number of replicas. A suspect stays in the ring, so it causes none.
 */
export class GainWatch {
  readonly #deps: GainWatchDeps;
  readonly #task: PeriodicTask;
  /** The ring for which this node has fetched its repositories. */
  #warm: Ring;
  #seen: Ring;
  #running: AbortController | undefined;
  #runs = 0;
  #startedAtMs = Number.NEGATIVE_INFINITY;
  #preference: Disposable | undefined;

  constructor(deps: GainWatchDeps) {
    this.#deps = deps;
    this.#warm = deps.views.current.ring;
    this.#seen = this.#warm;
    const work = (signal: AbortSignal) => this.#prefetch(signal);
    this.#task = new PeriodicTask({ name: "gained_repositories", intervalMs: Number.POSITIVE_INFINITY, jitter: 0, work }, deps);
  }

  /** Follows the ring until `signal` aborts. */
  async run(signal: AbortSignal): Promise<void> {
    using _watch = this.#deps.views.onChange(() => this.#onView());
    await this.#task.run(signal);
    this.#preference?.[Symbol.dispose]();
  }

  #onView(): void {
    const { clock, views } = this.#deps;
    const { ring, members, self } = views.current;
    if (ring.sites.length === this.#seen.sites.length && ring.replicas === this.#seen.replicas && onlyGrew(this.#seen, ring)) return;
    this.#seen = ring;
    this.#running?.abort();
    const own = ring.sites.find(({ name }) => name === self);
    if (!own) return;
    // A node that drains has handed its repositories over, and one that enters the ring has warmed up.
    const drained = members.filter(({ status }) => status === "draining" || status === "left").map(({ name }) => name);
    const rest = ringWithout(this.#warm, new Set(drained));
    this.#warm = rest.sites.some(({ name }) => name === self) ? rest : ringWith(rest, own);
    if (onlyGrew(this.#warm, ring)) {
      this.#warm = ring;
      return;
    }
    views.setEarlierRing(this.#warm);
    this.#preference?.[Symbol.dispose]();
    this.#preference = clock.timer(preferEarlierMs, () => views.setEarlierRing(undefined));
    const dueMs = this.#startedAtMs + backoffMs(this.#runs, pauses.firstMs, pauses.maxMs);
    this.#task.wake(Math.max(settleMs, dueMs - clock.monotonic()));
  }

  async #prefetch(signal: AbortSignal): Promise<void> {
    const { clock, views, prefetch } = this.#deps;
    const { ring, self } = views.current;
    if (onlyGrew(this.#warm, ring) || !ring.sites.some(({ name }) => name === self)) return;
    this.#runs = clock.monotonic() - this.#startedAtMs > pauses.resetAfterMs ? 1 : this.#runs + 1;
    this.#startedAtMs = clock.monotonic();
    this.#running = new AbortController();
    using linked = linkSignals(signal, this.#running.signal);
    await prefetch(this.#warm, ring, linked.signal);
    if (!linked.signal.aborted) this.#warm = ring;
  }
}

/** Whether `now` differs from `before` at most by new sites and fewer replicas. No site of `before` gains a repository then. */
function onlyGrew(before: Ring, now: Ring): boolean {
  if (now.seed !== before.seed || now.replicas > before.replicas) return false;
  const sites = new Map(now.sites.map((site) => [site.name, site]));
  return before.sites.every(({ name, weight, zone }) => sites.get(name)?.weight === weight && sites.get(name)?.zone === zone);
}
