import { neverAborted } from "../../base/index.ts";
import { PeriodicTask, type TaskDeps, TaskTracker } from "../../tasks/index.ts";

export interface StoreWatchDeps extends TaskDeps {
  /** See `ObjectStore.probe`. */
  readonly probe: (maxAgeMs: number, signal: AbortSignal) => Promise<string | undefined>;
}

const intervalMs = 1000;
/** A response at most this old makes a probe unnecessary, so a node under load sends none, nor one whose write fence reads on time. */
const maxAgeMs = 2200;
/** A node whose own probe has failed within this time cannot confirm to a peer that the store is healthy. */
const vouchAfterMs = 6000;

/**
 * Finds out whether this node reaches the object store, and whether a failure is its own. It is its own only in this order: a probe fails,
 * a peer then reaches the store, and a probe that starts after that fails too. Neither the start nor the end of a shared outage looks so.
 */
export class StoreWatch {
  readonly task: PeriodicTask;
  readonly #deps: StoreWatchDeps;
  readonly #confirmations: TaskTracker;
  #signal = neverAborted;
  #failedAtMs = Number.NEGATIVE_INFINITY;
  /** The current failure. A success ends it, so that the results of older probes cannot apply to the next one. */
  #outage: { message: string; isOwn: boolean; isConfirming: boolean } | undefined;

  constructor(deps: StoreWatchDeps) {
    this.#deps = deps;
    this.#confirmations = new TaskTracker("store_fault_confirmation", deps);
    const work = async (signal: AbortSignal) => {
      this.#signal = signal;
      await this.#probe(this.#outage ? 0 : maxAgeMs, signal);
    };
    this.task = new PeriodicTask({ name: "store_check", intervalMs, work, onStop: () => this.#confirmations.settled() }, deps);
  }

  /** Why the store cannot be reached; "" if it can. */
  get failure(): string {
    return this.#outage?.message ?? "";
  }

  /** The same, but only if a peer has reached the store meanwhile. */
  get ownFault(): string {
    return this.#outage?.isOwn ? `${this.#outage.message}, although a peer reaches it` : "";
  }

  /** Whether a new request to the store succeeds, and none has failed lately. */
  async reachesNow(signal: AbortSignal): Promise<boolean> {
    const isSteady = !this.#outage && this.#deps.clock.monotonic() - this.#failedAtMs >= vouchAfterMs;
    return isSteady && (await this.#probe(0, signal)) === "";
  }

  /** Call this when a peer has reached the store after it learned of this node's failure. */
  reachedByPeer(): void {
    const outage = this.#outage;
    if (!outage || outage.isOwn || outage.isConfirming) return;
    outage.isConfirming = true;
    const confirm = async () => {
      outage.isOwn = Boolean(await this.#probe(0, this.#signal));
      outage.isConfirming = false;
    };
    this.#confirmations.spawn(confirm());
  }

  async #probe(ageMs: number, signal: AbortSignal): Promise<string | undefined> {
    const message = signal.aborted ? undefined : await this.#deps.probe(ageMs, signal);
    if (message) this.#failedAtMs = this.#deps.clock.monotonic();
    if (message === "") this.#outage = undefined;
    else if (message !== undefined && this.#outage) this.#outage.message = message;
    else if (message !== undefined) this.#outage = { message, isOwn: false, isConfirming: false };
    return message;
  }
}
