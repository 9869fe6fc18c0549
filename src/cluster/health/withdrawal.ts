import { type Deadline, startDeadline } from "../../base/index.ts";
import { PeriodicTask, type TaskDeps } from "../../tasks/index.ts";
import type { MemberViews } from "../membership/member-view.ts";
import type { Membership } from "../membership/membership.ts";
import type { NodeStatus } from "../node-status.ts";

export interface WithdrawalOptions {
  /** Maximum duration of the warm-up before the node returns to the ring. */
  readonly warmUpTimeoutMs: number;
}

export interface WithdrawalDeps extends TaskDeps {
  readonly status: Pick<NodeStatus, "state" | "withdrawal">;
  readonly views: Pick<MemberViews, "current">;
  readonly membership: Pick<Membership, "setOwner">;
  /** Why this node cannot serve for a reason of its own; "" if it can. */
  readonly ownFault: () => string;
  /** Whether this node can use its cache and the store. During a shared outage it cannot, although it has no fault of its own. */
  readonly canServe: () => boolean;
  /** Whether a member has reported that it cannot serve. */
  readonly cannotServe: (member: string) => boolean;
  /** Whether a member has responded to a probe that began after `sinceMs`. */
  readonly hasResponded: (member: string, sinceMs: number) => boolean;
  /** Fetches what the node will own. Never rejects. */
  readonly warmUp: (signal: AbortSignal) => Promise<void>;
}

const intervalMs = 500;
/** How long a node must be healthy before it returns. The time doubles with each withdrawal that soon follows a return. */
const firstHoldMs = 10_000;
const maxHoldMs = 160_000;
const stableAfterMs = 300_000;

/** Takes this node out of the ring while it cannot serve and another node can, and brings it back with a warm cache. */
export class Withdrawal {
  readonly task: PeriodicTask;
  readonly #options: WithdrawalOptions;
  readonly #deps: WithdrawalDeps;
  #holdMs = firstHoldMs;
  #returnedAtMs = Number.NEGATIVE_INFINITY;
  #healthyAtMs = Number.NEGATIVE_INFINITY;
  #unhealthyAtMs = 0;
  #warmUp: { readonly stop: AbortController; readonly deadline: Deadline; readonly ended: Promise<void>; isOver: boolean } | undefined;

  constructor(options: WithdrawalOptions, deps: WithdrawalDeps) {
    this.#options = options;
    this.#deps = deps;
    this.task = new PeriodicTask(
      { name: "withdrawal", intervalMs, firstDelayMs: 0, work: () => this.#decide(), onStop: () => this.#stopWarmUp() },
      deps,
    );
  }

  async #decide(): Promise<void> {
    const { clock, status, views, ownFault, canServe, cannotServe, hasResponded } = this.#deps;
    // A member that leaves must not announce itself again.
    if (status.state === "draining") return await this.#stopWarmUp();
    const fault = ownFault();
    const { ring, self } = views.current;
    const others = ring.sites.filter(({ name }) => name !== self);
    const serving = others.filter(({ name }) => !cannotServe(name));
    const isHealthy = fault === "" && canServe();
    if (isHealthy) this.#healthyAtMs = clock.monotonic();
    if (status.withdrawal === "") {
      // An older response may predate a fault that the peer shares.
      if (fault !== "" && serving.some(({ name }) => hasResponded(name, this.#healthyAtMs))) this.#withdraw(fault);
      return;
    }
    // The ring must not stay empty, and a node that can serve does not wait while nobody does.
    if (others.length === 0 || (canServe() && serving.length === 0)) return await this.#return("no other node can serve");
    if (!isHealthy) {
      this.#unhealthyAtMs = clock.monotonic();
      status.withdrawal = fault || status.withdrawal;
      await this.#stopWarmUp();
    } else if (clock.monotonic() - this.#unhealthyAtMs >= this.#holdMs && this.#isWarm()) await this.#return("it has recovered");
  }

  #withdraw(fault: string): void {
    const { clock, logger, status, membership } = this.#deps;
    this.#unhealthyAtMs = clock.monotonic();
    const isRelapse = this.#unhealthyAtMs - this.#returnedAtMs < stableAfterMs;
    this.#holdMs = isRelapse ? Math.min(2 * this.#holdMs, maxHoldMs) : firstHoldMs;
    status.withdrawal = fault;
    logger.error("the node cannot serve and withdraws from the ring", { reason: fault });
    membership.setOwner(false);
  }

  async #return(reason: string): Promise<void> {
    const { clock, logger, status, membership } = this.#deps;
    this.#returnedAtMs = clock.monotonic();
    status.withdrawal = "";
    logger.info("the node returns to the ring", { reason });
    membership.setOwner(true);
    await this.#stopWarmUp();
  }

  /** Starts the warm-up if none runs. A node that is still starting has a warm-up of its own. */
  #isWarm(): boolean {
    const { clock, status, warmUp } = this.#deps;
    if (status.state !== "ready" || this.#options.warmUpTimeoutMs === 0) return true;
    if (this.#warmUp) return this.#warmUp.isOver;
    const stop = new AbortController();
    const deadline = startDeadline(clock, this.#options.warmUpTimeoutMs, stop.signal);
    const ended = warmUp(deadline.signal).then(() => {
      started.isOver = true;
    });
    const started = { stop, deadline, ended, isOver: false };
    this.#warmUp = started;
    return false;
  }

  async #stopWarmUp(): Promise<void> {
    const running = this.#warmUp;
    this.#warmUp = undefined;
    running?.stop.abort();
    running?.deadline[Symbol.dispose]();
    await running?.ended;
  }
}
