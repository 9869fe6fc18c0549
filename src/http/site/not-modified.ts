import type { WebRequest, WebResponse } from "./site.ts";

/** Whether the request's `If-None-Match` matches this ETag. */
export function matchesEtag({ headers }: Pick<WebRequest, "headers">, etag: string): boolean {
  const etags = headers["if-none-match"]?.split(",").map((tag) => tag.trim().replace(/^W\//, ""));
  return etags !== undefined && (etags.includes(etag) || etags.includes("*"));
}

/** A 304 response. Browsers update their cached headers from it, so `headers` are those of the full response. */
export function notModified(etag: string, headers: Readonly<Record<string, string>>): WebResponse {
  // With a Content-Type, clients might try to parse the missing body.
  const { "Content-Type": _type, ...repeated } = headers;
  // A string body would get a Content-Length, which clients could apply to their cached response.
  return { status: 304, headers: { ...repeated, ETag: etag }, body: emptyBody() };
}

async function* emptyBody(): AsyncGenerator<Uint8Array> {}
