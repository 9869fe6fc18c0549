import type { ClientRequest } from "node:http";
import type { Socket } from "node:net";
import type { Clock } from "../../base/index.ts";
import type { Exchange } from "./exchanges.ts";

/** How often a transfer's progress is polled. A timer per chunk would cost more than the chunk. */
const pollIntervalMs = 5000;

/**
 * Watches a relayed request. Calls the exchange's `onIdle` if the client neither sends nor reads for `idleTimeoutMs` although it could, and
 * `onStall` after each poll without progress: a machine that loses power does not close its connections.
 */
export function watchTransfer(
  { request, response, onIdle }: Exchange,
  relayed: ClientRequest,
  idleTimeoutMs: number,
  clock: Clock,
  onStall: () => void,
): Disposable {
  let transferredBytes = -1;
  let stalledMs = 0;
  let timer: Disposable;
  const poll = () => {
    timer = clock.timer(pollIntervalMs, poll);
    const bytes = bytesOn(request.socket) + bytesOn(relayed.socket);
    stalledMs = bytes === transferredBytes ? stalledMs + pollIntervalMs : 0;
    transferredBytes = bytes;
    if (stalledMs === 0) return;
    const isWaitingForClient = response.writableLength > 0 || !(request.complete || relayed.writableNeedDrain);
    if (isWaitingForClient && stalledMs >= idleTimeoutMs) onIdle();
    else onStall();
  };
  poll();
  return { [Symbol.dispose]: () => timer[Symbol.dispose]() };
}

function bytesOn(socket: Socket | null): number {
  return socket === null ? 0 : socket.bytesRead + socket.bytesWritten - socket.writableLength;
}
