import { isIP } from "node:net";
import { commaList, splitHostPort, unmapIpv4Host } from "../../base/index.ts";

/**
 * The IP address of the client. Each proxy appends its peer to `X-Forwarded-For`, so the client is the last entry that is no trusted proxy.
 * Anything before that entry may be forged.
 */
export function clientAddress(peer: string, forwardedFor: string, isTrusted: (address: string) => boolean): string {
  let address = peer;
  for (const entry of commaList(forwardedFor).reverse()) {
    // Some load balancers add the port.
    const host = splitHostPort(entry)?.host ?? entry;
    if (!isTrusted(address) || isIP(host) === 0) break;
    address = unmapIpv4Host(host);
  }
  return address;
}
