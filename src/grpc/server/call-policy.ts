import type { RoutePolicy } from "../../policy/admission/index.ts";
import type { RpcMethod } from "./server-call.ts";

const gitServices: ReadonlySet<string> = new Set(["gitaly.SmartHTTPService", "gitaly.SSHService"]);

/** The method with which `gitaly ssh-shell` gets a token for git-lfs. Its request says which access it wants. */
export const lfsAuthentication = "gitaly_gossip.v1.ClusterService/AuthenticateLargeFiles";

/** Where the .proto files do not tell the policy. */
const exceptions: Readonly<Record<string, Partial<RoutePolicy>>> = {
  "gitaly.SmartHTTPService/InfoRefsReceivePack": { access: "write" },
  // Its ref advertisement has a line of its own, as over HTTP.
  "gitaly.SSHService/SSHReceivePack": { audit: "request" },
  [lfsAuthentication]: { audit: "change" },
};

/** The policy of an RPC, from its options in the .proto files. Of the reads, only git's are audited. */
export function policyOf({ name, service, route: { kind, target, intercepted } }: RpcMethod): RoutePolicy {
  const audit = kind === "write" ? "change" : gitServices.has(service) ? "request" : "none";
  return { access: kind, limitKey: name, routed: target !== undefined && !intercepted, audit, ...exceptions[name] };
}

/** Whether a method without a target, which any node serves, is authorized or limited by the field `repository` of its request. */
export function namesRepository({ name, service, route }: RpcMethod): boolean {
  return name === lfsAuthentication || (service === "gitaly_gossip.v1.ClusterService" && route.kind === "write");
}

/** Whether `gitaly ssh-shell` calls the method on behalf of a user. */
export function servesSshUsers({ name, service }: RpcMethod): boolean {
  return service === "gitaly.SSHService" || name === lfsAuthentication;
}
