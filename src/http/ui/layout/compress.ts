import { promisify } from "node:util";
import { constants, createGzip, gzip } from "node:zlib";
import { pipeThrough } from "../../../base/index.ts";
import type { WebRequest, WebResponse } from "../../site/index.ts";

const gzipAsync = promisify(gzip);
/** Smaller responses fit in a packet or two anyway. */
const minBytes = 1400;

/** Gzips a text response if the client accepts that. A streamed page is flushed after each chunk. */
export async function compressResponse(
  { headers: requestHeaders }: Pick<WebRequest, "headers">,
  response: WebResponse,
): Promise<WebResponse> {
  const { headers = {}, body } = response;
  const isText = /^text\/(?:html|css|javascript)\b/.test(headers["Content-Type"] ?? "");
  const isAccepted = /\bgzip\b(?!;q=0(?:\.0*)?(?:,|$))/.test(String(requestHeaders["accept-encoding"]));
  // Pages with a CSRF token are not compressed, because the compressed length leaks secrets (BREACH).
  if (!isText || !isAccepted || headers["Set-Cookie"] !== undefined) return response;
  const gzipHeaders = { ...headers, "Content-Encoding": "gzip", Vary: "Accept-Encoding" };
  if (typeof body !== "string" && !(body instanceof Uint8Array)) {
    return { ...response, headers: gzipHeaders, body: pipeThrough(body, createGzip({ flush: constants.Z_SYNC_FLUSH })) };
  }
  return body.length < minBytes ? response : { ...response, headers: gzipHeaders, body: await gzipAsync(body) };
}
