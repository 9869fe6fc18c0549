import type { GossipAddress } from "./address.ts";
import type { MemberEvent, MemberRecord } from "./member-event.ts";

/** A peer's answer to {@link Member.queryMembers}. */
export interface PeerView {
  readonly members: readonly MemberRecord[];
  readonly userState: Uint8Array;
}

/** How to send a message to one member. */
export interface SendOptions {
  /** True sends over TCP, up to 20 MiB. False sends one datagram, which may be lost. */
  readonly reliable: boolean;
  /** Default: only the stream timeout applies. */
  readonly signal?: AbortSignal;
}

/** This process as a member of a cluster. */
export interface Member extends AsyncDisposable {
  readonly name: string;
  /** The advertised address. */
  readonly address: GossipAddress;
  /**
   * Exchanges state with the member at each address and returns how many answered. Host names are resolved to all their addresses; the
   * own address is skipped. Addresses that do not answer are tried again at a low rate. After {@link leave}, this member joins again.
   *
   * Errors: `node_unavailable` or `cluster_mismatch` if no peer answered, `failed_precondition` if another live node uses this name,
   * `invalid_argument` for an invalid port, `cancelled` once {@link close} was called.
   */
  join(addresses: readonly GossipAddress[], signal: AbortSignal): Promise<number>;
  /** All known nodes including this one, sorted by name. Returns the same array until a node changes. */
  members(): readonly MemberRecord[];
  /**
   * Changes this member's metadata. Has no effect after {@link close}. Errors: `limit_exceeded` above 512 bytes, `invalid_argument`
   * for other types.
   */
  setMeta(meta: Uint8Array): void;
  /**
   * Gossips a user message of at most 512 bytes, which peers receive as a `message` event. Errors: `limit_exceeded`,
   * `invalid_argument`.
   */
  broadcast(payload: Uint8Array): void;
  /**
   * Sends a user message to one member, given by name or by address, which receives it as a `message` event. Resolves when the message
   * was handed to the network; the member does not acknowledge it.
   *
   * Errors: `not_found` for an unknown name, `limit_exceeded`, `invalid_argument`; over TCP also `deadline_exceeded` and network errors.
   */
  send(to: string | GossipAddress, payload: Uint8Array, options: SendOptions): Promise<void>;
  /**
   * Announces that this member leaves and waits until the announcement was sent. Never rejects; an abort of the signal ends the wait.
   * Probes are answered until {@link close}. {@link join} makes it a member again.
   */
  leave(signal: AbortSignal): Promise<void>;
  /** Calls `listener` for each event until disposed. The calls are synchronous, so the listener must return quickly. */
  subscribe(listener: (event: MemberEvent) => void): Disposable;
  /** Asks the member at `address` for its view. The own view does not change. */
  queryMembers(address: GossipAddress, signal: AbortSignal): Promise<PeerView>;
  /** Leaves, for at most 5 s, and closes all sockets. Idempotent. */
  close(): Promise<void>;
  /** Closes all sockets immediately. Other members see a crash. Idempotent. */
  destroy(): Promise<void>;
}

/** How to ping one member. */
export interface PingOptions {
  /** The name that the member must have. */
  readonly name: string;
  /** True pings over TCP. False pings over UDP, repeatedly until the signal aborts. */
  readonly reliable: boolean;
  readonly signal: AbortSignal;
}

/** The member that {@link createMember} returns. It can also test and bypass single network paths. */
export interface LocalMember extends Member {
  /**
   * Resolves with whether the member at the IP address `to` acknowledged a ping before the signal aborted. No view changes.
   * Errors: `invalid_argument` for an invalid port.
   */
  ping(to: GossipAddress, options: PingOptions): Promise<boolean>;
  /**
   * Exchanges state over TCP with the member at the IP address `to`, once. Errors: `cluster_mismatch`, `protocol_error`,
   * `deadline_exceeded`, network errors.
   */
  pushPull(to: GossipAddress, signal: AbortSignal): Promise<void>;
  /** Advertises another IP address from now on. Errors: `invalid_argument`. */
  setAdvertiseHost(host: string): void;
}
