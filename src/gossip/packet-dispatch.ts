import type { Acks } from "./acks.ts";
import { bytesToIp, type GossipAddress } from "./address.ts";
import type { PacketMessage, Source } from "./codec/message.ts";
import type { EventHub } from "./event-hub.ts";
import type { GossipMetrics } from "./gossip-metrics.ts";
import type { HookCalls } from "./hook-calls.ts";
import type { PacketIo } from "./packet-io.ts";
import type { ProbeHelper } from "./probe-helper.ts";
import type { Claim } from "./state-event.ts";

export interface PacketDispatchDeps {
  readonly name: string;
  readonly io: PacketIo;
  readonly acks: Acks;
  readonly helper: ProbeHelper;
  readonly hooks: HookCalls;
  readonly events: EventHub;
  readonly metrics: GossipMetrics;
  /** Returns false for IP addresses that this member neither receives from nor sends to. */
  readonly isAllowed: (host: string) => boolean;
  readonly onClaim: (claim: Claim) => void;
  /** Called when another node pings this member. */
  readonly onProbed: (by: Source) => void;
}

/** Limit of pings answered per datagram. Peers send one; a hostile datagram could hold a thousand and draw as many answers. */
const maxQuestions = 8;

/** Passes the messages of a datagram to the parts that handle them, and answers pings. */
export class PacketDispatch {
  readonly #deps: PacketDispatchDeps;

  constructor(deps: PacketDispatchDeps) {
    this.#deps = deps;
  }

  /** Handles one datagram from `from`. */
  receive(bytes: Uint8Array, from: GossipAddress) {
    const { io, isAllowed } = this.#deps;
    if (!isAllowed(from.host)) return this.#drop("network");
    const messages = io.open(bytes, from);
    const [first] = messages;
    // The sender expects another node at this address, so the other messages may be about another cluster.
    if (first?.type === "ping" && !this.#isMeant(first.node)) return this.#drop("wrong_node");
    let questions = 0;
    for (const message of messages) {
      if ((message.type === "ping" || message.type === "indirectPing") && ++questions > maxQuestions) this.#drop("busy");
      else this.#dispatch(message, from);
    }
  }

  #dispatch(message: PacketMessage, from: GossipAddress) {
    const { acks, events, helper, onClaim } = this.#deps;
    switch (message.type) {
      case "ping":
        if (!this.#isMeant(message.node)) return this.#drop("wrong_node");
        return this.#answer(message.seqNo, message.source, from);
      case "indirectPing": {
        const asker = replyAddress(message.source, from);
        const isAllowed = this.#deps.isAllowed(asker.host) && this.#deps.isAllowed(bytesToIp(message.target) ?? "");
        return isAllowed ? helper.serve(message, asker) : this.#drop("network");
      }
      case "ack":
        return acks.ack(message.seqNo, message.payload);
      case "nack":
        return acks.nack(message.seqNo, message.refused);
      case "user":
        return events.emit({ type: "message", payload: message.payload });
      default:
        return onClaim(message);
    }
  }

  #answer(seqNo: number, source: Source, from: GossipAddress) {
    const { hooks, io, isAllowed, onProbed } = this.#deps;
    const to = replyAddress(source, from);
    if (!isAllowed(to.host)) return this.#drop("network");
    onProbed(source);
    const ack: PacketMessage = { type: "ack", seqNo, payload: hooks.ackPayload() };
    // A sender with a name and no address only tests the path. Gossip in the response would make it a member without a join.
    if (source.node !== "" && source.address.length === 0) io.sendAlone(to, ack);
    else io.send(to, [ack]);
  }

  #isMeant(node: string): boolean {
    return node === "" || node === this.#deps.name;
  }

  #drop(reason: "busy" | "network" | "wrong_node"): void {
    this.#deps.metrics.dropped.add(1, { reason });
  }
}

/** Returns the address for an answer: the advertised one, or else the source address of the packet. */
function replyAddress(source: Source, from: GossipAddress): GossipAddress {
  const host = bytesToIp(source.address);
  return host === undefined || source.port === 0 ? from : { host, port: source.port };
}
