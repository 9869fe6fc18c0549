import type { IncomingHttpHeaders } from "node:http";
import { isIP } from "node:net";
import { CodedError } from "../../base/index.ts";

/**
 * Rejects cross-site browser requests, including DNS rebinding: a site's owner can point its name at this node after a browser has loaded a
 * page from it. The browser then treats the node as same-origin, and only the `Host` header reveals it. `names` are the node's host names;
 * undefined allows any. Errors: `permission_denied`.
 */
export function checkSite({ host, origin }: IncomingHttpHeaders, names: ReadonlySet<string> | undefined): void {
  // Every browser sends the header.
  if (host !== undefined && names !== undefined && !isOwnName(hostName(host), names)) {
    throw new CodedError(
      "permission_denied",
      "this host name is not allowed; use the node's IP address, or ask its operator to add the name to http.names",
    );
  }
  if (origin !== undefined && !(URL.canParse(origin) && new URL(origin).host === host?.toLowerCase())) {
    throw new CodedError("permission_denied", "cross-site request rejected; a proxy in front of the node must preserve the Host header");
  }
}

/** The normalized name or address in a `Host` header. "" if it is malformed. */
function hostName(host: string): string {
  const [, address, name = ""] = /^(?:\[([\da-f:.]+)\]|([^:[\]]+?)\.?)(?::\d{0,5})?$/i.exec(host) ?? [];
  return (address ?? name).toLowerCase();
}

function isOwnName(name: string, names: ReadonlySet<string>): boolean {
  return name === "localhost" || isIP(name) !== 0 || names.has(name);
}
