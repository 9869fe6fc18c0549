import { hostPort, splitHostPort } from "../../base/index.ts";
import type { Endpoints, Path } from "./paths.ts";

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
