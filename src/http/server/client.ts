import type { IncomingMessage } from "node:http";
import { createNetworkFilter, trimTrailing, unmapIpv4Host } from "../../base/index.ts";
import { type HttpAccess, relayHeader } from "../../policy/auth/index.ts";
import { clientAddress } from "./client-address.ts";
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
