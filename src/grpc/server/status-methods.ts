import type { RpcMethod } from "./server-call.ts";

const periodic = new Set(
  ["Status", "Probe", "DialBack", "RecallLease", "Bootstrap"].map((method) => `gitaly_gossip.v1.ClusterService/${method}`),
);

/** Whether a method reports the node's status or is routine between nodes. Such calls are frequent, and their responses rarely change. */
export function isStatusMethod({ name, service }: RpcMethod): boolean {
  return service.startsWith("grpc.") || periodic.has(name);
}
