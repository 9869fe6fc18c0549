import type { NodeReport } from "../../http/ui/index.ts";
import type { StatusResponse } from "../../proto/gen/gitaly_gossip/v1/StatusResponse.ts";

/** Converts a node's status response to a report. */
export function reportOf(status: StatusResponse): NodeReport {
  const { ringFingerprint = "", uptimeSeconds, cacheBytes, disks = [], checks = [], drain } = status;
  return {
    ringFingerprint,
    uptimeSeconds: Number(uptimeSeconds),
    cacheBytes: Number(cacheBytes),
    // Nodes of older versions do not report disks.
    disks: disks.map(({ name = "", roomBytes, sizeBytes }) => ({ name, roomBytes: Number(roomBytes), sizeBytes: Number(sizeBytes) })),
    checks: checks.map(({ name = "", ok = false, message = "" }) => ({ name, ok, message })),
    drain: drain ? { step: String(drain.step), runningCalls: drain.runningCalls ?? 0 } : undefined,
  };
}
