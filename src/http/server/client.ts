import type { IncomingMessage } from "node:http";
import { isIP } from "node:net";
import { commaList, createNetworkFilter, splitHostPort, trimTrailing, unmapIpv4Host } from "../../base/index.ts";
import { type HttpAccess, relayHeader } from "../../policy/auth/index.ts";
import type { GatewayOptions } from "./gateway-options.ts";
import { type PublicUrl, publicUrl } from "./public-url.ts";

/** On a relayed request: the URL by which the client reaches the relaying node. */
export const clientUrlHeader = "gitaly-client-url";

/** The client of a request, on the far side of any proxies. */
export interface Client extends PublicUrl {
  /** Its IP address. That of a relayed request's client is in the relay credential instead. */
  readonly address: string;
  /** The path of `baseUrl`; "" at the root. */
  readonly basePath: string;
  readonly isBehindTrustedProxy: boolean;
}

/** Returns the function that identifies the client of a request. Nothing else reads the `X-Forwarded-*` headers. */
export function clientResolver({
  advertisedUrl,
  trustedProxies,
}: Pick<GatewayOptions, "advertisedUrl" | "trustedProxies">): (request: IncomingMessage) => Client {
  const isTrusted = trustedProxies.length === 0 ? () => false : createNetworkFilter(trustedProxies);
  return (request) => {
    const peer = unmapIpv4Host(request.socket.remoteAddress ?? "");
    const isBehindTrustedProxy = isTrusted(peer);
    const { host, baseUrl: ownUrl } = publicUrl(request, advertisedUrl, isBehindTrustedProxy);
    const { origin, pathname } = new URL(relayedUrl(request) ?? ownUrl);
    const basePath = trimTrailing(pathname, "/");
    const address = clientAddress(peer, String(request.headers["x-forwarded-for"] ?? ""), isTrusted);
    return { address, host, baseUrl: origin + basePath, basePath, isBehindTrustedProxy };
  };
}

/** A request as access control should see it: with the client's address and host instead of a proxy's. */
export function asSentBy(
  { address, host }: Client,
  { method, headers }: Pick<IncomingMessage, "method" | "headers">,
): Parameters<HttpAccess["admit"]>[0] {
  return { method, headers: { ...headers, host }, socket: { remoteAddress: address } };
}

function relayedUrl({ headers }: Pick<IncomingMessage, "headers">): string | undefined {
  const url = headers[relayHeader] === undefined ? "" : String(headers[clientUrlHeader]);
  return /^https?:\/\//.test(url) && URL.canParse(url) ? url : undefined;
}

/**
 * The IP address of the client. Each proxy appends its peer to `X-Forwarded-For`, so the client is the last entry that is no trusted proxy.
 * Anything before that entry may be forged.
 */
function clientAddress(peer: string, forwardedFor: string, isTrusted: (address: string) => boolean): string {
  let address = peer;
  for (const entry of commaList(forwardedFor).reverse()) {
    // Some load balancers add the port.
    const host = splitHostPort(entry)?.host ?? entry;
    if (!isTrusted(address) || isIP(host) === 0) break;
    address = unmapIpv4Host(host);
  }
  return address;
}
