import type { Socket } from "node:net";
import type { Duplex } from "node:stream";
import type { Clock } from "../../base/index.ts";
import { peekFirstBytes } from "../../network/index.ts";
import { Backchannel } from "./backchannel.ts";

export interface ConnectionOptions {
  /** Bytes that a client may upload before the server acknowledges them. */
  readonly windowBytes: number;
  /** A client may take so long before it says anything. */
  readonly firstBytesMs: number;
}

/** Programs of GitLab begin with this word. The first bytes of all other clients are HTTP/2. */
export const backchannelMagic = "backchannel";

/**
 * Returns a function that takes new connections, finds out what the client speaks, and hands the stream with its calls to `serve`: that is the
 * connection itself, or one of the streams on it.
 */
export function sortConnections(
  { windowBytes, firstBytesMs }: ConnectionOptions,
  clock: Clock,
  serve: (calls: Duplex, backchannel?: Backchannel) => void,
): (socket: Socket) => void {
  return (socket) => {
    peekFirstBytes(socket, { count: backchannelMagic.length, timeoutMs: firstBytesMs }, clock, (bytes) => {
      if (bytes.toString("latin1") !== backchannelMagic) return serve(socket);
      socket.read(backchannelMagic.length);
      const backchannel: Backchannel = new Backchannel(
        { windowBytes, timeoutMs: firstBytesMs },
        { clock, socket, serve: (calls) => serve(calls, backchannel) },
      );
    });
  };
}
