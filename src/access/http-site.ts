import type { IncomingHttpHeaders } from "node:http";
import { isIP } from "node:net";
import { CodedError } from "../base/index.ts";

/**
 * Refuses a request that a browser sends for a page of another site. The owner of a name can let it lead to this node after a browser has loaded
 * a page from there. The browser then takes the node for a part of that site, and the name in `Host` is all that shows it. `names` are the host
 * names of the node; undefined means any. Errors: `permission_denied`.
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

/** The name or the address in a `Host` header, as it is compared. "" if it is malformed. */
function hostName(host: string): string {
  const [, address, name = ""] = /^(?:\[([\da-f:.]+)\]|([^:[\]]+?)\.?)(?::\d{0,5})?$/i.exec(host) ?? [];
  return (address ?? name).toLowerCase();
}

function isOwnName(name: string, names: ReadonlySet<string>): boolean {
  return name === "localhost" || isIP(name) !== 0 || names.has(name);
}
