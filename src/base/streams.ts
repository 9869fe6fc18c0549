import type { Readable, Transform, Writable } from "node:stream";
import { pipeline } from "node:stream/promises";
import { offAbort, onAbort } from "./signals.ts";

/** Pipes bytes through a transform stream. Both end when the reader stops. */
export async function* pipeThrough(source: AsyncIterable<Uint8Array>, transform: Transform): AsyncGenerator<Buffer> {
  const feeding = pipeline(source, transform);
  // The reader gets the same error from `transform`.
  feeding.catch(() => {});
  try {
    yield* transform as AsyncIterable<Buffer>;
  } finally {
    transform.destroy();
    await feeding.catch(() => {});
  }
}

/** Reads the whole body of a request or a response. Stops reading and throws `tooLarge()` once it exceeds `maxBytes`. */
export async function readWholeBody(body: AsyncIterable<Uint8Array>, maxBytes: number, tooLarge: () => Error): Promise<Buffer> {
  const chunks: Uint8Array[] = [];
  let size = 0;
  for await (const chunk of body) {
    size += chunk.length;
    if (size > maxBytes) throw tooLarge();
    chunks.push(chunk);
  }
  return Buffer.concat(chunks);
}

/**
 * Yields the items of an object stream, or the bytes of another stream as they arrive. Unlike the stream's own iterator, it does not destroy the
 * stream when the reader stops early, because destroying one side of a duplex destroys the other. Rejects with the signal's reason when the
 * signal aborts.
 */
export async function* readMessages(stream: Readable, signal: AbortSignal): AsyncGenerator<object, void, undefined> {
  let wake = () => {};
  let ended = stream.readableEnded;
  const onWake = () => wake();
  const onEnd = () => {
    ended = true;
    wake();
  };
  stream.on("readable", onWake);
  stream.once("end", onEnd);
  onAbort(signal, onWake);
  try {
    for (;;) {
      signal.throwIfAborted();
      const message = stream.read() as object | null;
      if (message !== null) yield message;
      else if (ended) return;
      else {
        await new Promise<void>((resolve) => {
          wake = resolve;
          // The event may have fired before this promise set `wake`.
          if (ended || signal.aborted || stream.readableLength > 0) resolve();
        });
      }
    }
  } finally {
    stream.off("readable", onWake);
    stream.off("end", onEnd);
    offAbort(signal, onWake);
  }
}

/**
 * Writes one item to an object stream, respecting backpressure. A stream whose peer is gone may never drain, so the wait ends when the
 * signal aborts.
 */
export async function writeMessage(stream: Writable, message: object, signal: AbortSignal): Promise<void> {
  signal.throwIfAborted();
  if (stream.destroyed || stream.writableEnded || stream.write(message)) return;
  await new Promise<void>((resolve, reject) => {
    const onDrain = () => {
      offAbort(signal, giveUp);
      resolve();
    };
    const giveUp = () => {
      stream.off("drain", onDrain);
      reject(signal.reason);
    };
    stream.once("drain", onDrain);
    onAbort(signal, giveUp);
  });
}
