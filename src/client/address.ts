import { CodedError, grpcUrl, hostPort, parseGrpcAddress, socketPathOf } from "../base/index.ts";

/** The gRPC address of a node. */
export interface Address {
  /** The target in grpc-js's syntax. */
  readonly target: string;
  readonly tls: boolean;
  /** Without brackets; "" for a socket. */
  readonly host: string;
  /** grpc://HOST:PORT, grpcs://HOST:PORT or unix:PATH. Equal addresses have equal URLs. */
  readonly url: string;
}

/** Parses `unix:PATH`, or a network address like `parseNetworkAddress`. Errors: `invalid_argument`. */
export function parseAddress(text: string): Address {
  const path = socketPathOf(text);
  if (path === undefined) return parseNetworkAddress(text);
  const url = `unix:${path}`;
  return { target: url, tls: false, host: "", url };
}

/** Parses an address advertised by a node. Undefined if it is invalid or a Unix socket, which nodes never advertise to clients. */
export function parseAdvertisedAddress(text: string): Address | undefined {
  try {
    return parseNetworkAddress(text);
  } catch {
    return undefined;
  }
}

/** Parses HOST[:PORT], with or without a scheme of gRPC. Errors: `invalid_argument`. */
function parseNetworkAddress(text: string): Address {
  const parsed = parseGrpcAddress(text);
  if (typeof parsed === "string") {
    const fields = { address: text.replace(/[^/]*@/s, "***@").slice(0, 200), problem: parsed };
    throw new CodedError("invalid_argument", "not an address of the form grpc://HOST:PORT or unix:PATH", fields);
  }
  const host = parsed.host.toLowerCase();
  const address = hostPort(host, parsed.port);
  return { target: `dns:${address}`, tls: parsed.tls, host, url: grpcUrl(address, parsed.tls) };
}
