import type { RpcMethod } from "./server-call.ts";

const periodic = new Set(["Status", "Probe", "DialBack", "Bootstrap"].map((method) => `gitaly_gossip.v1.ClusterService/${method}`));

/** Whether a method reports the node's status. Such calls arrive every few seconds, and their responses rarely change. */
export function isStatusMethod({ name, service }: RpcMethod): boolean {
  return service.startsWith("grpc.") || periodic.has(name);
}
