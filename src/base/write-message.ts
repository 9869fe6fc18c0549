import type { Writable } from "node:stream";
import { offAbort, onAbort } from "./signals.ts";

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
