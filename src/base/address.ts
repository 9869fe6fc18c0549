import { isIP, isIPv6 } from "node:net";

/** The parts of `[SCHEME://]HOST[:PORT]`. */
interface AddressParts {
  /** In lower case; "" if there is none. */
  readonly scheme: string;
  /** Without brackets; "" in `:PORT` and `*:PORT`. */
  readonly host: string;
  readonly port: number | undefined;
}

/** The port of the gRPC listener, unless an address names another. */
export const defaultGrpcPort = 8075;

/** `tcp` and `tls` are Gitaly's. */
export const grpcSchemes = { plaintext: ["grpc", "http", "tcp"], tls: ["grpcs", "https", "tls"] };

const hostName = /^(?=.{1,253}$)[A-Za-z0-9_](?:[A-Za-z0-9_.-]*[A-Za-z0-9_.])?$/;
const malformed = "must be HOST or HOST:PORT";

/** The path in `unix:PATH` or, if it is absolute, in `unix://PATH`. Undefined for any other address. */
export function socketPathOf(text: string): string | undefined {
  return /^unix:(?:\/\/(?=\/))?([^\0]{1,4096})$/.exec(text)?.[1];
}

/**
 * Parses `[SCHEME://]HOST[:PORT]`. `URL` cannot be used, because it drops port 80. Returns a string with the problem if the text is
 * invalid or ambiguous. The problem never repeats the text, which may contain a password.
 */
export function parseAddressParts(text: string): AddressParts | string {
  const [, scheme = "", authority = "", rest = ""] = /^(?:([a-z]+):\/\/)?([^/?#]*)(.*)$/is.exec(text.trim()) ?? [];
  if (authority.includes("@")) return "must not contain a user or a password";
  if (rest !== "" && rest !== "/") return `${malformed}, without a path`;
  const parts = splitAuthority(authority);
  if (typeof parts === "string") return parts;
  if (parts.port !== undefined && parts.port > 65_535) return "the port must be from 0 to 65535";
  return { scheme: scheme.toLowerCase(), ...parts };
}

/** Parses the network address of a gRPC server. `:PORT` is on this machine. Returns a string with the problem if the text is invalid. */
export function parseGrpcAddress(text: string): { readonly host: string; readonly port: number; readonly tls: boolean } | string {
  const parts = parseAddressParts(text);
  if (typeof parts === "string") return parts;
  const { scheme, host, port = defaultGrpcPort } = parts;
  const tls = grpcSchemes.tls.includes(scheme);
  if (scheme !== "" && !tls && !grpcSchemes.plaintext.includes(scheme)) return "must be HOST[:PORT], or https://HOST[:PORT] for TLS";
  return port === 0 ? "the port must be from 1 to 65535" : { host: host || "127.0.0.1", port, tls };
}

function splitAuthority(authority: string): Omit<AddressParts, "scheme"> | string {
  if (/^\d{1,5}$/.test(authority)) return `${malformed}; a port alone is ambiguous`;
  const [, beforePort = ""] = /^(.*):\d+$/.exec(authority) ?? [];
  if (isIPv6(beforePort)) return "an IPv6 address that may end in a port is ambiguous; write [ADDRESS] or [ADDRESS]:PORT";
  if (isIPv6(authority)) return { host: authority, port: undefined };
  const [, bracketed, plain, digits] = /^(?:\[([^\]]+)\]|([^:]*))(?::(\d{1,9}))?$/.exec(authority) ?? [];
  const host = bracketed ?? plain;
  const port = digits === undefined ? undefined : Number(digits);
  if ((host === "" || host === "*") && port !== undefined) return { host: "", port };
  return host !== undefined && (isIP(host) !== 0 || hostName.test(host)) ? { host, port } : malformed;
}

/** Formats HOST:PORT, with an IPv6 host in brackets. */
export function hostPort(host: string, port: number): string {
  return host.includes(":") ? `[${host}]:${port}` : `${host}:${port}`;
}

/** The URL of the gRPC listener at `address`, which is HOST:PORT. */
export function grpcUrl(address: string, tls: boolean): string {
  return `${tls ? "grpcs" : "grpc"}://${address}`;
}

/**
 * Parses the result of `hostPort`. The host comes back without brackets. Returns undefined if `text` is not HOST:PORT.
 */
export function splitHostPort(text: string): { host: string; port: number } | undefined {
  const [, bracketed, plain, digits] = /^(?:\[([^\]]+)\]|([^:]+)):(\d{1,5})$/.exec(text) ?? [];
  const host = bracketed ?? plain;
  return host === undefined ? undefined : { host, port: Number(digits) };
}

/** HOST:PORT of a database server's name, which may continue with `/DATABASE`. */
export function hostPortOf(name: string): string {
  return name.replace(/(:\d+)\/[^/:]*$/, "$1");
}
