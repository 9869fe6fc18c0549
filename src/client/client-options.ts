import type { AddedLater } from "../base/index.ts";
import type { ClientTls } from "../network/index.ts";

export interface ClientOptions {
  /** Nodes to try first, in order: HOST[:PORT], also after grpc://, http:// or tcp://, or for TLS grpcs://, https:// or tls://; or unix:PATH. The default port is 8075. */
  readonly addresses: string | readonly string[];
  /**
   * The value of `GitalyClient.consistency` of another client. This client then sees at least what that one saw.
   * Default: none.
   */
  readonly consistency?: string;
  /** The cluster's `[auth] token`. The client never sends it, only signatures derived from it. Default: none. */
  readonly token?: string;
  /**
   * Certificates for https:// and grpcs:// addresses. A function is called for each new connection, so that certificates can be rotated.
   * Default: the system's CAs.
   */
  readonly tls?: ClientTls | (() => ClientTls);
  /**
   * Returns the caller's trace context as a W3C `traceparent` header value. Invoked for each call. Default: each call starts its own trace.
   */
  readonly traceparent?: () => string | undefined;
  /** The failure zone of this client, a string. Nodes in that zone, if any, serve its reads. Default: "", none. */
  readonly zone?: AddedLater;
  /** The deadline of a unary call, in milliseconds. Default 30 s. */
  readonly deadlineMs: number;
  /**
   * The deadline of a streaming call, in milliseconds. Default 6 hours, because clones may be long. Keepalive detects dead nodes earlier.
   */
  readonly streamDeadlineMs: number;
  /** Milliseconds that a node may take to accept a connection. Default 3 s. */
  readonly connectTimeoutMs: number;
  /** Milliseconds that a node may take to accept a call. Default 10 s. */
  readonly answerTimeoutMs: number;
  /** Maximum number of redirects that one call follows. Default 5. */
  readonly maxHops: number;
  /** Maximum number of repositories whose owners the client caches. Default 10,000. */
  readonly maxRememberedRepositories: number;
  /** Maximum number of nodes to which the client keeps connections. Default 128. */
  readonly maxConnections: number;
  /** The flow-control window: bytes that a node may send before the client acknowledges them. Default 4 MiB. */
  readonly windowBytes: number;
  /** Maximum size of a response message, in bytes. Default 4 MiB, as in every gRPC library. */
  readonly maxReceiveBytes: number;
  /**
   * The client pings a connection after this many idle milliseconds, even without calls, and closes it if the ack takes as long. Default 20
   * s, the shortest interval that Gitaly allows.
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

/** The node that handles a call. */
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
  /** Called for each node that responds: first those that redirect or reject the call, then the one that accepts it. */
  readonly onAttempt?: (info: CallInfo) => void;
}
