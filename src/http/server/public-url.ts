import type { IncomingHttpHeaders, IncomingMessage } from "node:http";
import { TLSSocket } from "node:tls";
import { commaList, hostPort, trimTrailing, unmapIpv4Host } from "../../base/index.ts";

/** How a client reaches this node. */
export interface PublicUrl {
  /** Without a trailing slash, for example `https://example.com/git`. */
  readonly baseUrl: string;
  /** The `Host` header as the client sent it, before a proxy changed it. */
  readonly host: string | undefined;
}

type Request = Pick<IncomingMessage, "headers" | "httpVersion" | "socket">;

const hostPattern = /^[\w.:[\]-]+$/;
/** Links start with the prefix, so it must not name another host (`//`) or have dot segments. */
const prefixPattern = /^(?:\/\.*[\w~@+-][\w.~@+-]*)*\/?$/;

/**
 * The URL by which the client reaches this node. The host comes from the request. If that means `advertisedUrl`, the scheme, port and path
 * of that URL apply, since a proxy may have changed them. Of the forwarded headers, only the scheme applies from an untrusted peer.
 */
export function publicUrl(request: Request, advertisedUrl: string | undefined, isFromTrustedProxy: boolean): PublicUrl {
  const { headers, socket } = request;
  const forwarded = (name: string, pattern: RegExp) => (isFromTrustedProxy ? forwardedValue(headers, name, pattern) : undefined);
  const isSecure = socket instanceof TLSSocket || forwardedValue(headers, "proto", /^https$/i) !== undefined;
  const scheme = isSecure ? "https:" : "http:";
  const host = forwarded("host", hostPattern) ?? headers.host;
  const requested = originOf(scheme, host);
  const port = forwarded("port", /^[1-9]\d{0,4}$/);
  // A port in the host is the one that the client used. With port mapping, the proxy's own may differ.
  if (requested && port !== undefined && !hasPort(host)) requested.port = port;
  const advertised = advertisedUrl === undefined ? undefined : new URL(advertisedUrl);
  const isAdvertised =
    advertised !== undefined && (!requested || namesAdvertised(host, advertised, request) || isUpstreamHost(requested, request));
  const url = isAdvertised ? advertised : (requested ?? new URL(`${scheme}//127.0.0.1:${socket.localPort}`));
  // Git-lfs sends its credentials to this URL, and they arrived over TLS.
  if (isSecure) url.protocol = scheme;
  const path = trimTrailing(forwarded("prefix", prefixPattern) ?? url.pathname, "/");
  return { baseUrl: url.origin + path, host: requested ? url.host : host };
}

/** The value from the outermost proxy. Undefined if it is missing or malformed. */
function forwardedValue(headers: IncomingHttpHeaders, name: string, pattern: RegExp): string | undefined {
  const [value] = commaList(String(headers[`x-forwarded-${name}`] ?? ""));
  return value !== undefined && pattern.test(value) ? value : undefined;
}

function originOf(scheme: string, host = ""): URL | undefined {
  return hostPattern.test(host) && URL.canParse(`${scheme}//${host}`) ? new URL(`${scheme}//${host}`) : undefined;
}

function hasPort(host = ""): boolean {
  return /:\d+$/.test(host);
}

/** Nginx's `$host` drops the port, so a host without one matches too, unless the advertised port is that of the listener itself. */
function namesAdvertised(host: string | undefined, advertised: URL, { socket }: Request): boolean {
  const named = originOf(advertised.protocol, host);
  if (named?.host === advertised.host) return true;
  return !hasPort(host) && named?.hostname === advertised.hostname && advertised.port !== String(socket.localPort);
}

/** Whether a proxy has replaced the client's host by the listener's address, as nginx and Apache do by default. */
function isUpstreamHost({ host }: URL, { headers, httpVersion, socket }: Request): boolean {
  // By default, nginx adds no header but speaks HTTP/1.0, which no browser and no git does.
  const isProxied = httpVersion === "1.0" || Object.keys(headers).some((name) => name.startsWith("x-forwarded-"));
  const ownHosts = [unmapIpv4Host(socket.localAddress ?? ""), "localhost"];
  return isProxied && ownHosts.some((own) => host === hostPort(own, socket.localPort ?? 0));
}
