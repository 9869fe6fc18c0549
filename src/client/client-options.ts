import type { AddedLater } from "../base/index.ts";
import type { ClientTls } from "../network/index.ts";

export interface ClientOptions {
  /** Nodes to try first, in order: http://, https://, grpc://, grpcs:// or HOST[:PORT]. The default port is 8075. */
  readonly addresses: string | readonly string[];
  /**
   * The value of `GitalyClient.consistency` of another client. This client then sees at least what that one saw.
   * Default: none.
   */
  readonly consistency?: string;
  /** The cluster's `[auth] token`. The client never sends it, only proofs that it knows it. Default: none. */
  readonly token?: string;
  /**
   * Certificates for https:// and grpcs:// addresses. A function is asked at each new connection, so that certificates can change. Default:
   * the client trusts what the system trusts.
   */
  readonly tls?: ClientTls | (() => ClientTls);
  /**
   * Returns the trace that the caller's work belongs to, as the value of W3C's header `traceparent`. Asked for each call. Default: each call
   * is a trace of its own.
   */
  readonly traceparent?: () => string | undefined;
  /** The failure zone of this client, a string. Nodes there answer its reads, if there are any. Default: "", none. */
  readonly zone?: AddedLater;
  /** The deadline of a unary call, in milliseconds. Default 30 s. */
  readonly deadlineMs: number;
  /**
   * The deadline of a streaming call, in milliseconds. Default 6 hours, because clones may be long. Keepalive finds
   * dead nodes earlier.
   */
  readonly streamDeadlineMs: number;
  /** Milliseconds that a node may take to accept a connection. Default 3 s. */
  readonly connectTimeoutMs: number;
  /** Milliseconds that a node may take to accept a call. Default 10 s. */
  readonly answerTimeoutMs: number;
  /** The most redirects that one call follows. Default 5. */
  readonly maxHops: number;
  /** The most repositories whose owners the client remembers. Default 10,000. */
  readonly maxRememberedRepositories: number;
  /** The most nodes to which the client keeps connections. Default 128. */
  readonly maxConnections: number;
  /** Bytes that a node may send before the client acknowledges them. Default 4 MiB. */
  readonly windowBytes: number;
  /** The largest response message, in bytes. Default 4 MiB, as in every gRPC library. */
  readonly maxReceiveBytes: number;
  /**
   * The client probes a connection after this many silent milliseconds, also one without calls, and closes it if the answer takes as long. Default 20 s, which
   * is as often as Gitaly allows.
   */
  readonly keepaliveMs: number;
}

export const defaultClientOptions: Omit<ClientOptions, "addresses"> = {
  zone: "",
  deadlineMs: 30_000,
  streamDeadlineMs: 6 * 3_600_000,
  connectTimeoutMs: 3000,
  answerTimeoutMs: 10_000,
  maxHops: 5,
  maxRememberedRepositories: 10_000,
  maxConnections: 128,
  windowBytes: 4 * 1024 * 1024,
  maxReceiveBytes: 4 * 1024 * 1024,
  keepaliveMs: 20_000,
};

/** The node that has a call. */
export interface CallInfo {
  /** The name of the node; "" if the node sends none. */
  readonly node: string;
  readonly address: string;
  /** The number of redirects that led there. */
  readonly hops: number;
}

export interface CallOptions {
  readonly signal?: AbortSignal;
  /** Request metadata that the client adds to its own. */
  readonly metadata?: Readonly<Record<string, string>>;
  /** The call's deadline in milliseconds. Default: the client's deadline for this kind of call. */
  readonly deadlineMs?: number;
  /** Called once, when a node accepts the call. */
  readonly onHeader?: (info: CallInfo) => void;
  /** Called for each node that answers: first those that redirect or refuse the call, then the one that accepts it. */
  readonly onAttempt?: (info: CallInfo) => void;
}
