import type { Socket } from "node:net";
import { type Clock, onAbort, writeMessage } from "../../../base/index.ts";
import { YamuxSession, type YamuxStream } from "../../../network/index.ts";
import { backchannelMagic } from "../sidechannel/demux-connections.ts";
import { endFrame, frame } from "../sidechannel/frames.ts";
import { confirmation, greetingBytes, type Sidechannel } from "../sidechannel/sidechannel.ts";
import { relayWindowBytes } from "./peer-connection.ts";

export interface SidechannelBridgeDeps {
  readonly clock: Clock;
  /** Opens the sidechannel of the call to its client. */
  readonly openToClient: () => Promise<Sidechannel>;
}

/** Connects to a member as GitLab's clients do, and bridges the sidechannel that the member opens to that of the client. */
export class SidechannelBridge {
  /** The stream for HTTP/2. */
  readonly calls: YamuxStream;
  /** Resolves when all the member's data is forwarded to the client. Undefined until the member opens its sidechannel. */
  copied: Promise<void> | undefined;

  /** The bridge ends with `socket`. */
  constructor(socket: Socket, { clock, openToClient }: SidechannelBridgeDeps) {
    socket.write(backchannelMagic);
    const onStream = (member: YamuxStream) => {
      this.copied = copy(member, openToClient);
      // The member then ends the call.
      this.copied.catch(() => member.abandon());
    };
    this.calls = new YamuxSession({ side: "client", windowBytes: relayWindowBytes }, { connection: socket, clock, onStream }).open();
  }
}

async function copy(member: YamuxStream, openToClient: () => Promise<Sidechannel>): Promise<void> {
  using client = await openToClient();
  onAbort(client.signal, () => member.abandon());
  member.write(confirmation);
  copyRequests(client, member).catch(() => member.abandon());
  let skipped = 0;
  for await (const chunk of member.iterator({ destroyOnReturn: false }) as AsyncIterable<Buffer>) {
    const data = chunk.subarray(greetingBytes - skipped);
    skipped += chunk.length - data.length;
    if (data.length > 0) await client.write(data);
  }
  await client.end();
}

async function copyRequests(client: Sidechannel, member: YamuxStream): Promise<void> {
  for await (const piece of client.requests) await writeMessage(member, frame(piece), client.signal);
  await writeMessage(member, endFrame, client.signal);
}
