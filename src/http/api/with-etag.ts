import { createHash } from "node:crypto";
import { matchesEtag, notModified, type WebRequest, type WebResponse } from "../site/index.ts";

/** Adds an ETag to a response, or returns 304 if the request's `If-None-Match` matches it. */
export function withEtag(request: Pick<WebRequest, "headers">, response: WebResponse): WebResponse {
  const { status = 200, headers = {}, body } = response;
  if (status !== 200 || headers["ETag"] !== undefined || !(typeof body === "string" || body instanceof Uint8Array)) return response;
  const etag = `"${createHash("sha256")
    .update(body)
    .update(headers["Link"] ?? "")
    .digest("base64url")
    .slice(0, 27)}"`;
  return matchesEtag(request, etag) ? notModified(etag, headers) : { ...response, headers: { ...headers, ETag: etag } };
}
