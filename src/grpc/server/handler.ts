import type { Logger } from "../../observability/index.ts";
import type { RequestContext } from "../../policy/admission/index.ts";
import type { Sidechannel } from "./sidechannel/sidechannel.ts";

/** A call's sidechannel, as handlers see it. */
export type CallSidechannel = Pick<Sidechannel, keyof Sidechannel>;

/** What a handler can read and set besides its call's messages. */
export interface CallContext extends RequestContext {
  /** Full method name, for example `gitaly.RefService/ListRefs`. */
  readonly method: string;
  readonly correlationId: string;
  /** HOST:PORT of the client, or the path of a Unix socket. */
  readonly peer: string;
  readonly logger: Logger;
  /** `gitaly-consistency`: unverified read-your-writes tokens; undefined if not set. */
  readonly consistency: readonly string[] | undefined;
  /** The value of a request metadata key, in base64 if the key is binary. */
  metadata(key: string): string | undefined;
  /**
   * Opens the sidechannel that the client expects for this call. Errors: `internal` if it expects none, `node_unavailable` if it does not
   * accept it.
   */
  openSidechannel(): Promise<CallSidechannel>;
  /** Adds a key to the response's trailing metadata. */
  setTrailer(key: string, value: string): void;
}

/**
 * If a handler rejects with a `CodedError`, `errors.ts` maps its code to the status. Any other error becomes INTERNAL.
 */
type UnaryHandler = (request: never, call: CallContext) => Promise<object>;
type ServerStreamHandler = (request: never, call: CallContext) => AsyncIterable<object>;
type ClientStreamHandler = (requests: AsyncIterable<never>, call: CallContext) => Promise<object>;
type BidiHandler = (requests: AsyncIterable<never>, call: CallContext) => AsyncIterable<object>;
export type Handler = UnaryHandler | ServerStreamHandler | ClientStreamHandler | BidiHandler;

/**
 * Maps method names as in the .proto file (`ListRefs`) to handlers. The .proto file says which messages are streams.
 */
export type ServiceHandlers = Readonly<Record<string, Handler>>;

/** Maps full service names (`gitaly.RefService`) to their handlers. */
export type ServiceMap = Readonly<Record<string, ServiceHandlers>>;

/** The names of all RPCs in `services`, for example `gitaly.RefService/ListRefs`. */
export function rpcNamesOf(services: ServiceMap): readonly string[] {
  return Object.entries(services).flatMap(([service, handlers]) => Object.keys(handlers).map((name) => `${service}/${name}`));
}
