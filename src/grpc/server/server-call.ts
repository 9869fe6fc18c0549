import type { IncomingHttpHeaders, OutgoingHttpHeaders } from "node:http2";
import { type CodedError, commaList, type RepositoryName } from "../../base/index.ts";
import type { RequestContext } from "../../policy/admission/index.ts";
import type { MethodRoute } from "../../proto/index.ts";
import type { Backchannel } from "./sidechannel/backchannel.ts";

/** Static metadata of a method. */
export interface RpcMethod {
  /** Full name, for example `gitaly.RefService/ListRefs`. */
  readonly name: string;
  readonly service: string;
  readonly shortName: string;
  readonly type: "unary" | "client_stream" | "server_stream" | "bidi_stream";
  readonly route: MethodRoute;
}

/** One call as the interceptors see it. Interceptors pass their results to later ones through its fields. */
export interface ServerCall {
  readonly method: RpcMethod;
  /** Request metadata. */
  readonly metadata: IncomingHttpHeaders;
  /** HOST:PORT of the client. */
  readonly peer: string;
  /** Undefined unless the client has opened a multiplexed connection. */
  readonly backchannel?: Backchannel | undefined;
  /** Why the call is rejected. Undefined if it is admitted. */
  readonly refusal?: CodedError | undefined;
  /** Aborts when the client cancels, the deadline passes, or the server stops. */
  readonly signal: AbortSignal;
  /** The first request message; undefined if the client closes its side without sending any. Throws or rejects if it is not valid. */
  first(): object | undefined | Promise<object | undefined>;
  /** Sent when the handler starts, or with the status if the call fails before that. */
  readonly header: OutgoingHttpHeaders;
  readonly trailer: OutgoingHttpHeaders;
  /** The call's target repository, once an interceptor has checked it. */
  repository: RepositoryName | undefined;
  /** Whether the call reads the quarantine of a push that waits for it. */
  isCallback?: boolean;
  /** Set once the call has passed the pipeline. */
  context?: RequestContext | undefined;
  correlationId: string;
  /** The maximum age of the data that the caller accepts, if set. */
  maxStalenessMs: number | undefined;
  received: number;
  sent: number;
}

/**
 * A step of the interceptor chain: an interceptor with all that follows it, or the handler. If it throws or rejects, the call ends with the
 * error's status.
 */
export type CallStep = (call: ServerCall) => Promise<void>;

/** Wraps `next` in a step. Called once per method, so that per-method setup is not repeated for each call. */
export type Interceptor = (method: RpcMethod, next: CallStep) => CallStep;

/** The routing step of a method. It relays a call and resolves with true, throws a redirect, or resolves with false if this node serves the call. */
export type Router = (method: RpcMethod) => (call: ServerCall, repository: RepositoryName) => Promise<boolean>;

/** The value of a request metadata key; undefined if the key is absent. Node joins repeated values with commas. */
export function metadataText(metadata: IncomingHttpHeaders, key: string): string | undefined {
  const value = metadata[key];
  return typeof value === "string" ? value : undefined;
}

/** All values of a request metadata key, with comma-separated lists split; undefined if the key is absent. */
export function metadataList(metadata: IncomingHttpHeaders, key: string): readonly string[] | undefined {
  const text = metadataText(metadata, key);
  return text === undefined ? undefined : commaList(text);
}
