import { type Clock, CodedError, type Random } from "../base/index.ts";
import type { Logger } from "../observability/index.ts";
import { formatAddress, type GossipAddress } from "./address.ts";
import type { BroadcastQueue } from "./broadcast-queue.ts";
import { compoundOverheadBytes, compoundPartOverheadBytes, makeCompounds } from "./codec/compound.ts";
import { type Envelope, packetOverheadBytes } from "./codec/envelope.ts";
import type { PacketMessage } from "./codec/message.ts";
import { openPacket, sealPacket } from "./codec/packet.ts";
import { encodePacketMessage } from "./codec/packet-message.ts";
import type { GossipMetrics } from "./gossip-metrics.ts";
import { LimitedWarnings } from "./limited-warnings.ts";
import type { Transport } from "./transport.ts";
import { withPort } from "./wire-checks.ts";

export interface PacketIoOptions {
  readonly envelope: Envelope;
  readonly compress: boolean;
  readonly packetBytes: number;
  readonly protocolVersion: number;
}

export interface PacketIoDeps {
  readonly clock: Clock;
  readonly logger: Logger;
  readonly transport: Transport;
  readonly random: Random;
  readonly queue: BroadcastQueue;
  readonly metrics: GossipMetrics;
  /** Number of known nodes, which determines the number of transmissions. */
  readonly clusterSize: () => number;
}

/** First protocol version whose members accept checksums. */
const crcVersion = 5;

/** Encodes messages into datagrams, fills these up with queued gossip, and decodes datagrams of peers. */
export class PacketIo {
  readonly #options: PacketIoOptions;
  readonly #deps: PacketIoDeps;
  readonly #warnings: LimitedWarnings;

  constructor(options: PacketIoOptions, deps: PacketIoDeps) {
    this.#options = options;
    this.#deps = deps;
    this.#warnings = new LimitedWarnings(deps);
  }

  /**
   * Sends `messages` in one datagram and adds as much queued gossip as fits. Only gossip rounds set `counted`, which uses up
   * transmissions: they reach a different member each time, while pings may go to the same one. `versions` is the receiver's vector,
   * if known.
   */
  send(to: GossipAddress, messages: readonly PacketMessage[], versions?: Uint8Array, counted = false): void {
    const encoded: Uint8Array[] = messages.map(encodePacketMessage);
    if (this.#deps.queue.size > 0) {
      const used = encoded.reduce((sum, message) => sum + message.length + compoundPartOverheadBytes, 0);
      encoded.push(...this.#deps.queue.take(this.#budgetBytes() - used, this.#deps.clusterSize(), counted));
    }
    if (encoded.length > 0) this.#transmit(to, encoded, (versions?.[1] ?? 0) >= crcVersion && !isPlain(messages));
  }

  /** Sends one message without queued gossip, for a receiver that may not be a member. */
  sendAlone(to: GossipAddress, message: PacketMessage): void {
    this.#transmit(to, [encodePacketMessage(message)], false);
  }

  #transmit(to: GossipAddress, encoded: readonly Uint8Array[], crc: boolean): void {
    const layers = { compress: this.#options.compress, crc };
    for (const message of makeCompounds(encoded)) {
      const packet = sealPacket(message, this.#options.envelope, layers, this.#deps.random);
      this.#count("out", packet);
      this.#deps.transport.sendPacket(packet, to);
    }
  }

  /** Sends a user message in one datagram. Errors: `limit_exceeded` if the message does not fit. */
  sendUser(to: GossipAddress, payload: Uint8Array, versions?: Uint8Array): void {
    const limitBytes = this.#budgetBytes() - compoundPartOverheadBytes - 1;
    if (payload.length > limitBytes) {
      throw new CodedError("limit_exceeded", "a user message is longer than a datagram", { sizeBytes: payload.length, limitBytes });
    }
    this.send(to, [{ type: "user", payload }], versions);
  }

  /** Returns the messages of a datagram. Malformed parts are dropped and counted. */
  open(bytes: Uint8Array, from: GossipAddress): readonly PacketMessage[] {
    this.#count("in", bytes);
    try {
      const { messages, problems } = openPacket(bytes, this.#options.envelope);
      if (problems.length > 0) this.#deps.metrics.dropped.add(problems.length, { reason: "malformed" });
      return messages.map((message) => this.#withPort(message));
    } catch (error) {
      if (!CodedError.is(error, "protocol_error")) throw error;
      const reason = (error.fields["reason"] as string | undefined) ?? "malformed";
      this.#deps.metrics.dropped.add(1, { reason });
      if (reason === "decrypt") {
        const fields = { from: formatAddress(from), error: error.message };
        this.#warnings.warn("key mismatch: a peer's packet is not encrypted with a key of this member", fields);
      }
      return [];
    }
  }

  #withPort(message: PacketMessage): PacketMessage {
    if (message.type !== "alive" && message.type !== "indirectPing") return message;
    return withPort(message, this.#deps.transport.address.port, this.#options.protocolVersion);
  }

  /** Room for messages in a datagram. Computed for each datagram, because the keys may change and with them the overhead of encryption. */
  #budgetBytes(): number {
    return this.#options.packetBytes - packetOverheadBytes(this.#options.envelope) - compoundOverheadBytes;
  }

  #count(direction: "in" | "out", packet: Uint8Array): void {
    this.#deps.metrics.packets.add(1, { direction });
    this.#deps.metrics.packetBytes.add(packet.length, { direction });
  }
}

/** Whether a packet holds a single ping or answer. Like memberlist, this member sends those without a checksum. */
function isPlain([first, second]: readonly PacketMessage[]): boolean {
  if (first === undefined || second !== undefined) return false;
  return first.type === "ping" || first.type === "indirectPing" || first.type === "ack" || first.type === "nack";
}
