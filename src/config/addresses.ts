import { BlockList, isIP } from "node:net";
import { defaultGrpcPort, grpcSchemes, hostPort, parseAddressParts, parseGrpcAddress } from "../base/index.ts";

/** A parsed host and port. */
export interface HostPort {
  readonly host: string;
  readonly port: number;
}

const loopback = new BlockList();
loopback.addSubnet("127.0.0.0", 8, "ipv4");
loopback.addAddress("::1", "ipv6");

/** Whether `host` is a loopback host: `localhost`, 127.0.0.0/8 or ::1. */
export function isLoopback(host: string): boolean {
  const family = isIP(host);
  if (family === 0) return host.toLowerCase() === "localhost";
  return loopback.check(host, family === 6 ? "ipv6" : "ipv4");
}

/** Whether a listener on `host` is bound to every interface. */
export function isWildcard(host: string): boolean {
  return host === "0.0.0.0" || host === "::";
}

/** Formats HOST:PORT, with an IPv6 address in brackets. */
export function formatHostPort({ host, port }: HostPort): string {
  return hostPort(host, port);
}

/** What a listener's address may have, and may omit. */
export interface ListenerSyntax {
  /** The schemes that name the listener's protocol. */
  readonly schemes: readonly string[];
  /** Undefined if the address must have a port. */
  readonly defaultPort?: number;
}

const defaultGossipPort = 7946;

/** The syntax of each listener's address. */
export const listenerSyntax = {
  grpc: { schemes: grpcSchemes.plaintext, defaultPort: defaultGrpcPort },
  grpcOverTls: { schemes: grpcSchemes.tls },
  http: { schemes: ["http", "tcp"], defaultPort: 8076 },
  https: { schemes: ["https", "tls"] },
  metrics: { schemes: ["http", "tcp"] },
  gossip: { schemes: ["gossip"], defaultPort: defaultGossipPort },
} as const satisfies Record<string, ListenerSyntax>;

/** Parses a listener's address; an empty host means every IPv4 interface. Returns a string with the problem if the text is invalid. */
export function parseListenAddress(text: string, { schemes, defaultPort }: ListenerSyntax): HostPort | string {
  const parts = parseAddressParts(text);
  if (typeof parts === "string") return parts;
  const { scheme, host, port = defaultPort } = parts;
  if (scheme !== "" && !schemes.includes(scheme)) return `this listener does not serve ${scheme}://; write HOST:PORT`;
  return port === undefined ? "must be HOST:PORT, because this listener has no default port" : { host: host || "0.0.0.0", port };
}

/** A peer's address, parsed. */
export interface PeerAddress extends HostPort {
  readonly scheme: "grpc" | "grpcs" | "gossip";
}

/** Parses a peer's gRPC or gossip address. Returns a string with the problem if the text is invalid. */
export function parsePeerAddress(text: string): PeerAddress | string {
  const parts = parseAddressParts(text);
  if (typeof parts === "string") return parts;
  const { scheme, host, port = defaultGossipPort } = parts;
  // `gitaly members` prints gossip addresses without a scheme.
  const isGossip = scheme === "gossip" || (scheme === "" && parts.port === defaultGossipPort);
  if (isGossip) return host === "" || port === 0 ? "must name a host, and a port from 1 to 65535" : { scheme: "gossip", host, port };
  const grpc = parseGrpcAddress(text);
  return typeof grpc === "string" ? grpc : { scheme: grpc.tls ? "grpcs" : "grpc", host: grpc.host, port: grpc.port };
}
