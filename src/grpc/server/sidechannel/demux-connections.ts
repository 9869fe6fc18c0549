import type { Socket } from "node:net";
import type { Duplex } from "node:stream";
import type { Clock } from "../../../base/index.ts";
import { peekFirstBytes } from "../../../network/index.ts";
import type { RpcOptions } from "../rpc-options.ts";
import { Backchannel } from "./backchannel.ts";

/** GitLab's clients start with this string. All other clients start with HTTP/2. */
export const backchannelMagic = "backchannel";

/**
 * Returns a connection handler that detects the client's protocol and passes the gRPC stream to `serve`: the connection itself, or one of
 * its yamux streams.
 */
export function demuxConnections(
  { windowBytes, firstBytesMs }: Pick<RpcOptions, "windowBytes" | "firstBytesMs">,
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
