import { CodedError } from "../../base/index.ts";
import { parseRange, type StoredFile } from "../site/index.ts";
import type { Exchange, Exchanges } from "./exchanges.ts";

/**
 * Sends a file, or the range that the request's `Range` header names. `etag` identifies the content. Sends nothing and resolves with
 * false if the range is unsatisfiable.
 */
export async function sendFile(exchanges: Exchanges, exchange: Exchange, { sizeBytes, read }: StoredFile, etag: string): Promise<boolean> {
  const range = parseRange(exchange.request.headers.range, sizeBytes);
  if (range === "outside") return false;
  const { from, to } = range ?? { from: 0, to: sizeBytes };
  const responseHeaders = {
    ...exchange.headers,
    "Content-Type": "application/octet-stream",
    "X-Content-Type-Options": "nosniff",
    "Content-Length": String(to - from),
    "Accept-Ranges": "bytes",
    ETag: `"${etag}"`,
    ...(range ? { "Content-Range": `bytes ${from}-${to - 1}/${sizeBytes}` } : {}),
  };
  await using stream = sizeBytes === 0 ? undefined : await read({ from, to });
  await exchanges.send(exchange, responseHeaders, checkLength(stream?.body ?? [], to - from), { status: range ? 206 : 200 });
  return true;
}

/** The `Content-Range` header of a 416 response. */
export function unsatisfiedRangeHeader(sizeBytes: number): Readonly<Record<string, string>> {
  return { "Content-Range": `bytes */${sizeBytes}` };
}

/** Throws if the total length differs, so that the client does not mistake a truncated body for a complete one. */
async function* checkLength(chunks: AsyncIterable<Uint8Array> | Iterable<Uint8Array>, expectedBytes: number): AsyncGenerator<Uint8Array> {
  let sentBytes = 0;
  for await (const chunk of chunks) {
    sentBytes += chunk.length;
    yield chunk;
  }
  if (sentBytes !== expectedBytes) {
    throw new CodedError("store_unavailable", "the object store's response ended early", { expectedBytes, sentBytes });
  }
}
