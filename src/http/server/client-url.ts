import type { IncomingMessage } from "node:http";
import { TLSSocket } from "node:tls";
import { relayHeader } from "../../policy/auth/index.ts";

/** On a relayed request: the URL by which the client reaches the relaying node. */
export const clientUrlHeader = "gitaly-client-url";

/**
 * The URL by which the client reaches this node, or the node that relayed its request. The host comes from the request. If it is that of
 * the advertised URL, that URL's path and scheme are used, since a proxy may have changed them.
 */
export function clientBaseUrl({ headers, socket }: IncomingMessage, advertisedUrl: string | undefined): string {
  const relayed = headers[relayHeader] === undefined ? "" : String(headers[clientUrlHeader]);
  if (URL.canParse(relayed)) return relayed;
  const host = /^[\w.:[\]-]+$/.exec(headers.host ?? "")?.[0];
  const isSecure = socket instanceof TLSSocket || String(headers["x-forwarded-proto"]).toLowerCase() === "https";
  if (advertisedUrl !== undefined && (host === undefined || new URL(advertisedUrl).host === host)) {
    // Git-lfs sends its credentials to this URL, and they arrived over TLS.
    return isSecure ? advertisedUrl.replace(/^http:/i, "https:") : advertisedUrl;
  }
  return `${isSecure ? "https" : "http"}://${host ?? `127.0.0.1:${socket.localPort}`}`;
}
