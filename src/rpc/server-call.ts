import type { IncomingHttpHeaders, OutgoingHttpHeaders } from "node:http2";
import { type CodedError, commaList, type RepositoryName } from "../base/index.ts";
import type { RequestContext } from "../policy/index.ts";
import type { MethodRoute } from "../proto/index.ts";
import type { Backchannel } from "./sidechannel/backchannel.ts";

/** The facts about a method that hold for all its calls. */
export interface RpcMethod {
  /** Full name, for example `gitaly.RefService/ListRefs`. */
  readonly name: string;
  readonly service: string;
  readonly shortName: string;
  readonly type: "unary" | "client_stream" | "server_stream" | "bidi_stream";
  readonly route: MethodRoute;
}

/** One call as the interceptors see it. Interceptors pass their findings to later ones through its fields. */
export interface ServerCall {
  readonly method: RpcMethod;
  /** Request metadata. */
  readonly metadata: IncomingHttpHeaders;
  /** HOST:PORT of the client. */
  readonly peer: string;
  /** Undefined if the client has opened a plain connection. */
  readonly backchannel?: Backchannel | undefined;
  /** Why the caller may not call. Undefined if it may. */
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
  /** The greatest age of the answer that the caller accepts, if it sets one. */
  maxStalenessMs: number | undefined;
  received: number;
  sent: number;
}

/**
 * A step in the work on a call: an interceptor with all that follows it, or the handler. It may throw or reject; the error ends the call with
 * its status.
 */
export type CallStep = (call: ServerCall) => Promise<void>;

/** Puts a step before `next`. Called once for each method, so that calls do not repeat what depends only on the method. */
export type Interceptor = (method: RpcMethod, next: CallStep) => CallStep;

/** The routing step of a method. It relays a call and resolves with true, throws a redirect, or resolves with false if this node serves the call. */
export type Router = (method: RpcMethod) => (call: ServerCall, repository: RepositoryName) => Promise<boolean>;

/** The value of a request metadata key; undefined if the key is absent. The platform joins repeated values with commas. */
export function metadataText(metadata: IncomingHttpHeaders, key: string): string | undefined {
  const value = metadata[key];
  return typeof value === "string" ? value : undefined;
}

/** All values of a request metadata key, with comma-separated lists split; undefined if the key is absent. */
export function metadataList(metadata: IncomingHttpHeaders, key: string): readonly string[] | undefined {
  const text = metadataText(metadata, key);
  return text === undefined ? undefined : commaList(text);
}
