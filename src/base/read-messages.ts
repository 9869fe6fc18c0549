import type { Readable } from "node:stream";
import { offAbort, onAbort } from "./signals.ts";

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
