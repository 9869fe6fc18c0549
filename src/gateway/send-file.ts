import { type Clock, CodedError } from "../base/index.ts";
import { readRange } from "../web/index.ts";
import type { Exchange } from "./exchanges.ts";
import type { StoredFile } from "./gateway-options.ts";
import { sendAnswer } from "./send-answer.ts";

/**
 * Sends a file, or the part of it that the request's `Range` header names. `etag` identifies the content. Resolves with the number of bytes sent.
 * Sends nothing and resolves with undefined if the file ends before the range begins.
 */
export async function sendFile(
  { request, response, headers, signal, onIdle }: Exchange,
  { sizeBytes, read }: StoredFile,
  etag: string,
  idleTimeoutMs: number,
  clock: Clock,
): Promise<number | undefined> {
  const range = readRange(request.headers.range, sizeBytes);
  if (range === "outside") return undefined;
  const { from, to } = range ?? { from: 0, to: sizeBytes };
  const all = {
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
  return await sendAnswer(response, all, whole(stream?.body ?? [], to - from), options, clock);
}

/** The header of an answer to a range that begins after the end of the file. */
export function outsideOf(sizeBytes: number): Readonly<Record<string, string>> {
  return { "Content-Range": `bytes */${sizeBytes}` };
}

/** Fails if the chunks have another length together, so that the client does not take a part for the whole. */
async function* whole(chunks: AsyncIterable<Uint8Array> | Iterable<Uint8Array>, expectedBytes: number): AsyncGenerator<Uint8Array> {
  let sentBytes = 0;
  for await (const chunk of chunks) {
    sentBytes += chunk.length;
    yield chunk;
  }
  if (sentBytes !== expectedBytes) {
    throw new CodedError("store_unavailable", "the object store's response ended early", { expectedBytes, sentBytes });
  }
}
