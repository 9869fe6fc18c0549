import { CodedError } from "../../../base/index.ts";
import type { Interceptor } from "../server-call.ts";

/** A node's lifecycle state. */
export interface NodeState {
  readonly state: "warming" | "ready" | "draining";
  /** Whether a warming node can serve calls already. Default false. */
  readonly serves?: boolean;
  /** Whether the node has withdrawn from the ring because it cannot serve. Default false. */
  readonly withdrawn?: boolean;
  /** Why it is not ready. */
  readonly reason?: string;
}

const retryAfterMs = 1000;

/** While the node warms up, rejects repository calls with a retry delay. Calls about the node itself pass. */
export function availability(state: () => NodeState): Interceptor {
  return ({ route }, next) => {
    if (route.intercepted || route.target === undefined) return next;
    return (call) => {
      const { state: current, serves = false, reason = "" } = state();
      if (current === "warming" && !serves) {
        throw new CodedError("node_unavailable", `the node is warming up${reason && `: ${reason}`}`, {}, { retryAfterMs });
      }
      return next(call);
    };
  };
}
