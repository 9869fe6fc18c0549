import { createHash } from "node:crypto";
import { isKnown, notModified, type WebAnswer, type WebRequest } from "../web/index.ts";

/** Gives an answer a tag, by which a client need not get it twice. */
export function withTag(request: Pick<WebRequest, "headers">, answer: WebAnswer): WebAnswer {
  const { status = 200, headers = {}, body } = answer;
  if (status !== 200 || headers["ETag"] !== undefined || !(typeof body === "string" || body instanceof Uint8Array)) return answer;
  const etag = `"${createHash("sha256")
    .update(body)
    .update(headers["Link"] ?? "")
    .digest("base64url")
    .slice(0, 27)}"`;
  return isKnown(request, etag) ? notModified(etag, headers) : { ...answer, headers: { ...headers, ETag: etag } };
}
