import { createReadStream } from "node:fs";
import { Readable } from "node:stream";
import { CodedError, errnoOf, linkSignals, sharedAbortController } from "../../base/index.ts";

/** Which bytes of a file a request sends. */
export interface FileSlice {
  readonly file: string;
  readonly from: number;
  readonly sizeBytes: number;
}

/**
 * Runs a request whose body is a slice of a file, and closes the file. Calls `onProgress` whenever the connection consumes a chunk. Aborts
 * the request if the file cannot be read, since the connection would wait for the rest. Errors: `internal`.
 */
export async function withFileBody<T>(
  slice: FileSlice,
  signal: AbortSignal,
  onProgress: () => void,
  send: (body: Readable, signal: AbortSignal) => Promise<T>,
): Promise<T> {
  const unreadable = sharedAbortController();
  using linked = linkSignals(signal, unreadable.signal);
  const body = Readable.from(chunksOf(slice, onProgress), { objectMode: false });
  body.on("error", (error) => unreadable.abort(error));
  try {
    return await send(body, linked.signal);
  } catch (error) {
    signal.throwIfAborted();
    if (!unreadable.signal.aborted) throw error;
    const cause = unreadable.signal.reason;
    throw CodedError.is(cause) ? cause : new CodedError("internal", "a file to store cannot be read", { errno: errnoOf(cause) });
  } finally {
    body.destroy();
  }
}

async function* chunksOf({ file, from, sizeBytes }: FileSlice, onProgress: () => void): AsyncGenerator<Uint8Array> {
  if (sizeBytes === 0) return;
  let remaining = sizeBytes;
  const source = createReadStream(file, { start: from, end: from + sizeBytes - 1, highWaterMark: 256 * 1024 });
  for await (const chunk of source as AsyncIterable<Uint8Array>) {
    onProgress();
    remaining -= chunk.length;
    yield chunk;
  }
  if (remaining > 0)
    throw new CodedError("internal", "the file to store changed its size", { expected: sizeBytes, size: sizeBytes - remaining });
}
