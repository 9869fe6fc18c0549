import type { IncomingMessage } from "node:http";
import type { Clock } from "../../base/index.ts";

/**
 * Drains the rest of a request body, so that a client that is still sending can read the response and the connection stays usable.
 * Disconnects a client that sends more than `maxBytes`, or for longer than `timeoutMs`.
 */
export function discardBody(request: IncomingMessage, limits: { maxBytes: number; timeoutMs: number }, clock: Clock): void {
  if (request.complete || request.destroyed) {
    request.resume();
    return;
  }
  const timer = clock.timer(limits.timeoutMs, () => request.destroy());
  let bytes = 0;
  request.on("data", (chunk: Uint8Array) => {
    bytes += chunk.length;
    if (bytes > limits.maxBytes) request.destroy();
  });
  request.on("close", () => timer[Symbol.dispose]());
  request.on("end", () => timer[Symbol.dispose]());
  request.on("error", () => {});
  // An earlier reader may have paused the stream.
  request.resume();
}
