import type { DrainResponse } from "../../../proto/gen/gitaly_gossip/v1/DrainResponse.ts";
import type { DrainProgress } from "../services-deps.ts";

const steps = {
  hand_over: "STEP_HAND_OVER",
  leave_ring: "STEP_LEAVE_RING",
  finish_calls: "STEP_FINISH_CALLS",
  done: "STEP_DONE",
} as const;

/** Converts the progress of a drain to its message. */
export function drainMessage(node: string, { step, runningCalls, unconfirmedPeers = [] }: DrainProgress): DrainResponse {
  return { node, step: steps[step], runningCalls, unconfirmedPeers: [...unconfirmedPeers] };
}
