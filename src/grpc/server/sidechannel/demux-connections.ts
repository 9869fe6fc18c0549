import type { Socket } from "node:net";
import type { Duplex } from "node:stream";
import type { Clock } from "../../../base/index.ts";
import { peekFirstBytes } from "../../../network/index.ts";
import { Backchannel } from "./backchannel.ts";

export interface ConnectionOptions {
  /** Bytes that a client may upload before the server acknowledges them. */
  readonly windowBytes: number;
  /** How long a client may take to send its first bytes. */
  readonly firstBytesMs: number;
}

/** GitLab's clients start with this string. All other clients start with HTTP/2. */
export const backchannelMagic = "backchannel";

/**
 * Returns a connection handler that detects the client's protocol and passes the gRPC stream to `serve`: the connection itself, or one of
 * its yamux streams.
 */
export function demuxConnections(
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
