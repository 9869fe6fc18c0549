import { type Part, readRange } from "./byte-range.ts";
import { isKnown, notModified } from "./known-answer.ts";
import type { WebAnswer, WebRequest } from "./site.ts";

/** A file as an answer sends it. */
export interface SentFile {
  readonly sizeBytes: number;
  /** Another one for every content, in quotation marks. */
  readonly etag: string;
  readonly headers: Readonly<Record<string, string>>;
  /** Reads the bytes that are sent. */
  readonly read: (part: Part) => Promise<WebAnswer["body"]>;
}

/**
 * Sends a file, or the part of it that the header `Range` names. The status is 304 if the client has the file already, and 416 without a body if
 * the file ends before the range begins.
 */
export async function fileAnswer(request: Pick<WebRequest, "headers">, file: SentFile): Promise<WebAnswer> {
  const { sizeBytes, etag } = file;
  if (isKnown(request, etag)) return notModified(etag, file.headers);
  const headers = { ...file.headers, "Accept-Ranges": "bytes", ETag: etag };
  const { range: wanted, "if-range": ifRange = etag } = request.headers;
  // A client that goes on with an older version of the file gets all of the new one.
  const range = ifRange === etag ? readRange(wanted, sizeBytes) : undefined;
  if (range === "outside") return { status: 416, headers: { ...headers, "Content-Range": `bytes */${sizeBytes}` }, body: "" };
  const { from, to } = range ?? { from: 0, to: sizeBytes };
  const partial = range && { "Content-Range": `bytes ${from}-${to - 1}/${sizeBytes}` };
  return {
    status: range ? 206 : 200,
    headers: { ...headers, ...partial, "Content-Length": String(to - from) },
    body: await file.read({ from, to }),
  };
}
