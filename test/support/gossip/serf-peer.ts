import { startDeadline, systemClock } from "../../../src/base/index.ts";
import { MsgpackReader } from "../../../src/gossip/codec/msgpack-reader.ts";
import { MsgpackWriter } from "../../../src/gossip/codec/msgpack-writer.ts";
import { Schema } from "../../../src/gossip/codec/schema.ts";
import { createMember, formatAddress, type Member, type MemberEvent } from "../../../src/gossip/index.ts";

/** The first byte of serf's own messages, and of metadata with tags. */
const serfType = { leave: 0, join: 1, pushPull: 2, tags: 255 } as const;
/** The versions of serf's protocol: lowest, highest and current. */
const serfVersions = [2, 5, 4] as const;
const clockSchema = new Schema(["LTime"]);

/** Tags by name, as serf shows them. */
export type SerfTags = Readonly<Record<string, string>>;

/** Encodes tags as serf's metadata. */
export function serfMeta(tags: SerfTags): Buffer {
  const writer = started(serfType.tags);
  const entries = Object.entries(tags);
  writer.struct(entries.length);
  for (const [key, value] of entries) {
    writer.text(key);
    writer.text(value);
  }
  return writer.finish();
}

/**
 * A member of this implementation that behaves like one of serf's. It uses the library's hooks for everything that serf
 * adds to memberlist. Disposing it ends the member.
 */
export class SerfPeer implements AsyncDisposable {
  readonly events: MemberEvent[] = [];
  /** The first bytes of the received serf messages. */
  readonly heard = new Set<number>();
  #member: Member | undefined;
  /** The Lamport clock of serf's cluster. */
  #time = 1;

  private constructor() {}

  static async start(name: string, tags: SerfTags, encryptionKeys: readonly Uint8Array[] = []): Promise<SerfPeer> {
    const peer = new SerfPeer();
    const member = await createMember(
      { name, bindHost: "127.0.0.1", bindPort: 0, meta: serfMeta(tags), encryptionKeys, delegateVersions: serfVersions },
      { hooks: { userState: () => peer.#state(), mergeUserState: (bytes) => peer.#witness(bytes) } },
    );
    peer.#member = member;
    member.subscribe((event) => {
      peer.events.push(event);
      if (event.type === "message") peer.#witness(event.payload);
    });
    return peer;
  }

  get member(): Member {
    if (!this.#member) throw new Error("not started");
    return this.#member;
  }

  get address(): string {
    return formatAddress(this.member.address);
  }

  async join(address: string): Promise<void> {
    const [host = "", port = ""] = address.split(":");
    using deadline = startDeadline(systemClock, 20_000);
    await this.member.join([{ host, port: Number(port) }], deadline.signal);
  }

  /** Announces that it will leave. Serf counts a member that leaves without this message as failed. */
  announceLeave(): void {
    const writer = started(serfType.leave);
    writer.struct(3);
    writer.text("LTime");
    writer.unsigned(this.#time + 1);
    writer.text("Node");
    writer.text(this.member.name);
    writer.text("Prune");
    writer.bool(false);
    this.member.broadcast(writer.finish());
  }

  async leave(): Promise<void> {
    using deadline = startDeadline(systemClock, 20_000);
    await this.member.leave(deadline.signal);
  }

  async [Symbol.asyncDispose](): Promise<void> {
    await this.#member?.destroy();
  }

  /**
   * The state that serf expects in each push/pull exchange: clocks, the members' states with their times, and no past
   * events.
   */
  #state(): Uint8Array {
    const writer = started(serfType.pushPull);
    writer.struct(6);
    writer.text("EventLTime");
    writer.unsigned(1);
    writer.text("Events");
    writer.nil();
    writer.text("LTime");
    writer.unsigned(this.#time);
    writer.text("LeftMembers");
    writer.nil();
    writer.text("QueryLTime");
    writer.unsigned(1);
    writer.text("StatusLTimes");
    writer.struct(1);
    writer.text(this.member.name);
    writer.unsigned(1);
    return writer.finish();
  }

  /** Advances the clock beyond a message's time. */
  #witness(message: Uint8Array): void {
    const [type = -1] = message;
    this.heard.add(type);
    if (type !== serfType.leave && type !== serfType.join && type !== serfType.pushPull) return;
    const time = new MsgpackReader(message, 1).struct(clockSchema).unsigned("LTime", Number.MAX_SAFE_INTEGER);
    this.#time = Math.max(this.#time, time + 1);
  }
}

function started(type: number): MsgpackWriter {
  const writer = new MsgpackWriter();
  writer.start();
  writer.byte(type);
  return writer;
}
