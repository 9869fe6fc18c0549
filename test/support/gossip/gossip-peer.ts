export type KeyChange = "add" | "use" | "remove";

/**
 * The operations that both kinds of members support, and their observations in common terms. Payloads are hexadecimal.
 */
export interface GossipPeer {
  readonly name: string;
  readonly kind: "go" | "ours";
  /** HOST:PORT */
  readonly address: string;
  readonly log: PeerLog;
  /** Returns the number of members that answered. Rejects if none did. */
  join(address: string): Promise<number>;
  setMeta(meta: string): Promise<void>;
  broadcast(payload: string): Promise<void>;
  /** Sends a user message to one member, in a packet or over a stream. */
  send(address: string, payload: string, reliable: boolean): Promise<void>;
  /** Adds a key, selects one for sending, or removes one. */
  changeKeys(change: KeyChange, key: Uint8Array): Promise<void>;
  leave(): Promise<void>;
  /** Ends without a leave message. A Go member's process gets a SIGKILL. */
  crash(): Promise<void>;
  /** The sorted names of the members that it considers neither dead nor left. */
  live(): Promise<string[]>;
  /** Loses this share of the packets that it sends. */
  lose(share: number): Promise<void>;
  /** Blocks everything that it sends to these addresses from now on. */
  block(addresses: readonly string[]): Promise<void>;
}

/** A member's reports about the others. */
export class PeerLog {
  readonly #seen = new Map<string, string[]>();
  /** Every suspicion that it raised or received. */
  readonly suspicions: string[] = [];
  /** Its warnings and errors. */
  readonly complaints: string[] = [];
  readonly messages: string[] = [];
  /** The sizes of the user states received in push/pull exchanges. */
  readonly states: number[] = [];
  /** The last payload that each member sent with an acknowledgement, in hexadecimal. */
  readonly acks = new Map<string, string>();

  add(member: string, what: string): void {
    this.#seen.set(member, [...this.of(member), what]);
  }

  /** The events of `member`, in order: "join META", "update META", "leave", "conflict". */
  of(member: string): readonly string[] {
    return this.#seen.get(member) ?? [];
  }
}
