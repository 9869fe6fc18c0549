import type { Socket } from "node:net";
import type { Clock } from "../base/index.ts";

export interface FirstBytesOptions {
  readonly count: number;
  /** How long the client may take to send them. */
  readonly timeoutMs: number;
}

/**
 * Calls `onBytes` once with the first bytes that a client sends, without consuming them. A client that sends too few before the timeout is
 * disconnected.
 */
export function peekFirstBytes(
  socket: Socket,
  { count, timeoutMs }: FirstBytesOptions,
  clock: Clock,
  onBytes: (bytes: Buffer) => void,
): void {
  const ignore = () => {};
  const timer = clock.timer(timeoutMs, () => socket.destroy());
  const stop = () => {
    timer[Symbol.dispose]();
    socket.off("readable", onReadable).off("close", stop).off("error", ignore);
  };
  const onReadable = () => {
    const bytes = socket.read(count) as Buffer | null;
    if (bytes === null) return;
    // After EOF, `read` returns the remaining bytes even if they are fewer.
    if (bytes.length < count) return void socket.destroy();
    socket.unshift(bytes);
    stop();
    onBytes(bytes);
  };
  // Without an error listener, a connection reset would crash the process.
  socket.on("error", ignore).on("close", stop).on("readable", onReadable);
}
