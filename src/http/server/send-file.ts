import { type Clock, CodedError } from "../../base/index.ts";
import { parseRange, type StoredFile } from "../site/index.ts";
import type { Exchange } from "./exchanges.ts";
import { sendResponse } from "./send-response.ts";

/**
 * Sends a file, or the range that the request's `Range` header names. `etag` identifies the content. Resolves with the number of bytes
 * sent. Sends nothing and resolves with undefined if the range is unsatisfiable.
 */
export async function sendFile(
  { request, response, headers, signal, onIdle }: Exchange,
  { sizeBytes, read }: StoredFile,
  etag: string,
  idleTimeoutMs: number,
  clock: Clock,
): Promise<number | undefined> {
  const range = parseRange(request.headers.range, sizeBytes);
  if (range === "outside") return undefined;
  const { from, to } = range ?? { from: 0, to: sizeBytes };
  const responseHeaders = {
    ...headers,
    "Content-Type": "application/octet-stream",
    "X-Content-Type-Options": "nosniff",
    "Content-Length": String(to - from),
    "Accept-Ranges": "bytes",
    ETag: `"${etag}"`,
    ...(range ? { "Content-Range": `bytes ${from}-${to - 1}/${sizeBytes}` } : {}),
  };
  await using stream = sizeBytes === 0 ? undefined : await read({ from, to });
  const options = { status: range ? 206 : 200, idleTimeoutMs, onIdle, signal };
  return await sendResponse(response, responseHeaders, checkLength(stream?.body ?? [], to - from), options, clock);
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
