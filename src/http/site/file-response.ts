import { type ByteRange, parseRange } from "./byte-range.ts";
import { matchesEtag, notModified } from "./not-modified.ts";
import type { WebRequest, WebResponse } from "./site.ts";

/** A file to send in a response. */
export interface ResponseFile {
  readonly sizeBytes: number;
  /** Unique for each content, and quoted. */
  readonly etag: string;
  readonly headers: Readonly<Record<string, string>>;
  /** Reads the byte range to send. */
  readonly read: (range: ByteRange) => Promise<WebResponse["body"]>;
}

/**
 * Responds with a file, or with the range that the `Range` header requests. The status is 304 if `If-None-Match` matches, and 416 without a
 * body if the range is unsatisfiable.
 */
export async function fileResponse(request: Pick<WebRequest, "headers">, file: ResponseFile): Promise<WebResponse> {
  const { sizeBytes, etag } = file;
  if (matchesEtag(request, etag)) return notModified(etag, file.headers);
  const headers = { ...file.headers, "Accept-Ranges": "bytes", ETag: etag };
  const { range: wanted, "if-range": ifRange = etag } = request.headers;
  // A client that resumes an older version of the file gets the whole new one.
  const range = ifRange === etag ? parseRange(wanted, sizeBytes) : undefined;
  if (range === "outside") return { status: 416, headers: { ...headers, "Content-Range": `bytes */${sizeBytes}` }, body: "" };
  const { from, to } = range ?? { from: 0, to: sizeBytes };
  const partial = range && { "Content-Range": `bytes ${from}-${to - 1}/${sizeBytes}` };
  return {
    status: range ? 206 : 200,
    headers: { ...headers, ...partial, "Content-Length": String(to - from) },
    body: await file.read({ from, to }),
  };
}
