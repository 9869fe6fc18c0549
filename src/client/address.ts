import { CodedError, grpcUrl } from "../base/index.ts";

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

const defaultPort = 8075;
const addressPattern = /^(?:(https?|grpcs?):\/\/)?([A-Za-z0-9_.-]{1,253}|\[[0-9A-Fa-f:.]{2,45}\])(?::(\d{1,5}))?\/?$/;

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

/** The path in `unix:PATH` or, if it is absolute, in `unix://PATH`. Undefined for any other address. */
export function socketPathOf(text: string): string | undefined {
  return /^unix:(?:\/\/(?=\/))?([^\0]{1,4096})$/.exec(text)?.[1];
}

/** Parses http://, https://, grpc://, grpcs:// or bare HOST[:PORT]. Errors: `invalid_argument`. */
function parseNetworkAddress(text: string): Address {
  const [, scheme = "grpc", host, portText] = addressPattern.exec(text) ?? [];
  const port = portText === undefined ? defaultPort : Number(portText);
  if (host === undefined || port < 1 || port > 65535) {
    throw new CodedError("invalid_argument", "not an address of the form grpc://HOST:PORT or unix:PATH", { address: text.slice(0, 200) });
  }
  const tls = scheme === "https" || scheme === "grpcs";
  const hostPort = `${host.toLowerCase()}:${port}`;
  return {
    target: `dns:${hostPort}`,
    tls,
    host: host.toLowerCase().replace(/^\[|\]$/g, ""),
    url: grpcUrl(hostPort, tls),
  };
}
