import { deferred } from "../base/index.ts";
import type { NodeState } from "./membership/node-meta.ts";

/** The next owners fetch this node's repositories; the peers learn that it leaves the ring; its last calls finish. */
export type DrainStep = "hand_over" | "leave_ring" | "finish_calls";

/** What the node is doing. Start, drain and the health checks write it; requests read it. */
export class NodeStatus {
  state: NodeState = "warming";
  /** The current step of a drain; undefined before one. */
  drainStep: DrainStep | undefined;
  /** Whether calls can be served. A node that is only warming up can serve them before it is ready. */
  serves = false;
  /** What a warming node waits for, in a few words; "" when nothing. */
  waitingFor = "starting";
  /** Why the cache cannot store repositories; "" when it can. */
  cacheError = "";
  /** Why the node has no address to advertise; "" when it has. */
  addressError = "";
  /** Why the catalog lists the wrong repositories; "" if it does not. */
  catalogError = "";
  /** Why the node has withdrawn from the ring; "" if it has not. */
  withdrawal = "";
  /** Live members that did not confirm the node's drain in time. */
  unconfirmedPeers: readonly string[] = [];
  /** Resolves when a client asks the node to drain. */
  readonly drainRequested = deferred();
  /** Whether the processes that this node has started have finished their calls and exited. */
  childrenDrained = false;

  readonly waitFor = (reason: string): void => {
    this.waitingFor = reason;
  };

  /** Why the node is not ready, in a few words; "" when it is. */
  get notReadyReason(): string {
    if (this.state === "warming") return this.waitingFor || this.state;
    return this.state === "ready" ? this.addressError || this.cacheError || this.withdrawal : this.state;
  }
}
