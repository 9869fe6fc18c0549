import { type Clock, CodedError, linkSignals, sharedAbortController } from "../base/index.ts";
import type { Acks } from "./acks.ts";
import { checkPort, type GossipAddress } from "./address.ts";
import type { PingOptions } from "./member.ts";
import type { PacketIo } from "./packet-io.ts";
import type { PushPull } from "./push-pull.ts";

export interface DirectPingsDeps {
  readonly name: string;
  readonly clock: Clock;
  readonly acks: Acks;
  readonly io: Pick<PacketIo, "sendAlone">;
  readonly pushPull: Pick<PushPull, "ping">;
  /** Aborts when the member closes. */
  readonly life: AbortSignal;
}

const resendMs = 500;

/** Pings that test the network path to a member and change no view. */
export class DirectPings {
  readonly #deps: DirectPingsDeps;

  constructor(deps: DirectPingsDeps) {
    this.#deps = deps;
  }

  /** See {@link LocalMember.ping}. */
  async ping(to: GossipAddress, { name, reliable, signal }: PingOptions): Promise<boolean> {
    checkPort(to);
    using linked = linkSignals(signal, this.#deps.life);
    if (reliable) return (await this.#deps.pushPull.ping(name, to, linked.signal)) === "answered";
    return await this.#pingOverUdp(name, to, linked.signal);
  }

  async #pingOverUdp(node: string, to: GossipAddress, signal: AbortSignal): Promise<boolean> {
    const { name, clock, acks, io } = this.#deps;
    // A name without an address marks a path test: the peer acknowledges to the sender's socket, and adds no gossip.
    const source = { node: name, address: new Uint8Array(), port: 0 };
    const acknowledged = sharedAbortController();
    const seqNo = acks.expect({ onAck: () => acknowledged.abort(new CodedError("cancelled", "acknowledged")), onNack: () => {} });
    using ended = linkSignals(signal, acknowledged.signal);
    while (!ended.signal.aborted) {
      io.sendAlone(to, { type: "ping", seqNo, node, source });
      await clock.sleep(resendMs, ended.signal).catch(() => {});
    }
    acks.forget(seqNo);
    return acknowledged.signal.aborted;
  }
}
