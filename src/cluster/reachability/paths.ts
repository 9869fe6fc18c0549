import { hostPort, splitHostPort } from "../../base/index.ts";
import type { MemberInfo } from "../../routing/index.ts";

/** The network paths to a node. */
export const paths = ["grpc", "http", "gossip_tcp", "gossip_udp"] as const;
export type Path = (typeof paths)[number];

/** The timeout for one test of all paths to a node. */
export const pathTimeoutMs = 3000;

/** Why a TLS handshake fails. `tls`: for any other reason, and in the reports of older nodes. */
const tlsCauses = ["tls", "tls_expired", "tls_not_yet_valid", "tls_unknown_ca", "tls_wrong_name", "tls_client_certificate"] as const;

/** Why a path does not work. `no_response`: the connection is accepted. `other_node`: the address leads to another node. */
export const causes = ["refused", "timeout", "no_route", "dns", "no_response", "other_node", ...tlsCauses, "token"] as const;
export type Cause = (typeof causes)[number];

/** The outcome of one test of each path. A path is absent if the test proved nothing, for example because a process was overloaded. */
export type PathResults = Partial<Record<Path, "ok" | Cause>>;

export interface PathFailure {
  readonly path: Path;
  readonly cause: Cause;
}

/** The addresses that a node advertises. `httpUrl` is "" if other hosts are not meant to reach its HTTP listener. */
export interface Endpoints extends Pick<MemberInfo, "name" | "grpcAddress" | "grpcTls" | "httpUrl" | "gossipAddress"> {
  /** Whether the node implements `Probe` and `DialBack`. Version 0.1.0 does not. */
  readonly supportsProbe?: boolean | undefined;
}

/** Whether clients would fail on this path too. A TLS or token error may come from the credentials of the node that tested it. */
export function blocksClients({ path, cause }: PathFailure): boolean {
  return (path === "grpc" || path === "http") && !cause.startsWith("tls") && cause !== "token";
}

/** The failed paths among the results. */
export function failuresOf(results: PathResults): PathFailure[] {
  return paths.flatMap((path) => {
    const result = results[path];
    return result === undefined || result === "ok" ? [] : [failureOf(path, result, results.gossip_tcp)];
  });
}

/** A member that accepts gossip's connections and does not respond on them ignores datagrams too, so their loss points to no firewall. */
export function failureOf(path: Path, cause: Cause, gossipTcp: "ok" | Cause | undefined): PathFailure {
  return { path, cause: path === "gossip_udp" && gossipTcp === "no_response" ? gossipTcp : cause };
}

/**
 * Where peers reach a node on a path. Undefined for an HTTP URL with another host than gRPC's: that is an address for clients, such as a
 * proxy's, which peers need not reach.
 */
export function addressOf(endpoints: Endpoints, path: Path): { readonly host: string; readonly port: number } | undefined {
  const grpc = splitHostPort(endpoints.grpcAddress);
  if (path === "grpc") return grpc;
  if (path !== "http") return splitHostPort(endpoints.gossipAddress);
  if (!grpc || !URL.canParse(endpoints.httpUrl)) return undefined;
  const { protocol, hostname, port } = new URL(endpoints.httpUrl);
  const defaultPort = protocol === "https:" ? 443 : 80;
  const http = splitHostPort(`${hostname}:${port || defaultPort}`);
  return http?.host === grpc.host.toLowerCase() ? http : undefined;
}

/** The same address as HOST:PORT. */
export function addressText(endpoints: Endpoints, path: Path): string {
  const address = addressOf(endpoints, path);
  return address ? hostPort(address.host, address.port) : "";
}
