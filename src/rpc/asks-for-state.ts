import type { RpcMethod } from "./server-call.ts";

const periodic = new Set(["Status", "Probe", "DialBack", "Bootstrap"].map((method) => `gitaly_gossip.v1.ClusterService/${method}`));

/** Whether a method tells how the node is. Such calls come every few seconds, and their answers rarely say anything new. */
export function asksForState({ name, service }: RpcMethod): boolean {
  return service.startsWith("grpc.") || periodic.has(name);
}
