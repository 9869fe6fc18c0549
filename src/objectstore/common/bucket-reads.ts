import type { Readable } from "node:stream";
import { CodedError, readWholeBody } from "../../base/index.ts";
import { bucketError, connectionFailure, invalidResponse } from "./bucket-failure.ts";
import { type ByteRange, checkRangeStart, type ObjectStore, type ObjectStream } from "./object-store.ts";

/** A successful response to a download. */
export interface Download {
  readonly body: Readable;
  readonly contentLength: number | undefined;
  readonly contentRange: string | undefined;
}

/** Whether the range is the whole object, so that its request needs no Range header. */
export function isWholeObject({ from, to }: ByteRange): boolean {
  return from === 0 && to === undefined;
}

/** Implements `ObjectStore.get` with `open`. */
export async function getByOpening(
  store: Pick<ObjectStore, "open">,
  key: string,
  maxBytes: number,
  signal: AbortSignal,
): Promise<Uint8Array | undefined> {
  await using stream = await store.open(key, signal);
  if (!stream) return undefined;
  const tooLarge = () => new CodedError("limit_exceeded", "the object is larger than the caller allows", { key, maxBytes });
  if (stream.sizeBytes > maxBytes) throw tooLarge();
  const content = await readWholeBody(stream.body, maxBytes, tooLarge);
  if (content.length === stream.sizeBytes) return content;
  const fields = { op: "get", key, expected: stream.sizeBytes, received: content.length, transient: true };
  throw new CodedError("store_unavailable", "the object store's response ended early", fields);
}

/** Takes ownership of the response to a request for `range`. Errors: `store_unavailable`, `invalid_argument`. */
export function toObjectStream(download: Download, key: string, range: ByteRange, signal: AbortSignal): ObjectStream {
  const { body, contentLength, contentRange } = download;
  // Without a listener, destroying an unread body would be an uncaught error.
  body.on("error", () => {});
  const close = () => {
    signal.removeEventListener("abort", close);
    body.destroy();
  };
  signal.addEventListener("abort", close, { once: true });
  const totalSize = /^bytes \d+-\d+\/(\d+)$/.exec(contentRange ?? "")?.[1];
  const sizeBytes = Number(totalSize ?? contentLength);
  try {
    signal.throwIfAborted();
    if (!Number.isSafeInteger(sizeBytes)) throw invalidResponse("get", key);
    checkRangeStart(key, range, sizeBytes);
  } catch (error) {
    close();
    throw error;
  }
  const chunks = withTranslatedErrors(body, key, signal);
  const ignoredRange = !isWholeObject(range) && totalSize === undefined;
  return {
    sizeBytes,
    ignoredRange,
    body: ignoredRange ? sliceRange(chunks, range) : chunks,
    [Symbol.asyncDispose]: async () => close(),
  };
}

/** A listed name without the store's prefix. Errors: `store_unavailable` if it lacks that prefix. */
export function withoutPrefix(name: string, prefix: string): string {
  if (name.startsWith(prefix)) return name.slice(prefix.length);
  throw new CodedError("store_unavailable", "the object store listed a key outside of the requested prefix", { op: "list" });
}

async function* withTranslatedErrors(body: Readable, key: string, signal: AbortSignal): AsyncGenerator<Uint8Array> {
  try {
    yield* body as AsyncIterable<Uint8Array>;
  } catch (error) {
    signal.throwIfAborted();
    throw bucketError(connectionFailure(error), "get", key);
  }
  // A destroyed stream may end without an error.
  signal.throwIfAborted();
}

async function* sliceRange(
  chunks: AsyncIterable<Uint8Array>,
  { from, to = Number.POSITIVE_INFINITY }: ByteRange,
): AsyncGenerator<Uint8Array> {
  let at = 0;
  for await (const chunk of chunks) {
    const part = chunk.subarray(Math.max(0, from - at), Math.max(0, Math.min(chunk.length, to - at)));
    if (part.length > 0) yield part;
    at += chunk.length;
    if (at >= to) return;
  }
}

/** Whether `get` has failed because the object exceeds `maxBytes`, and not because of another limit, such as a full queue. */
export function isObjectTooLarge(error: unknown): error is CodedError {
  return CodedError.is(error, "limit_exceeded") && "maxBytes" in error.fields;
}
