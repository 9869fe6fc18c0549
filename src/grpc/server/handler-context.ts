import { CodedError } from "../../base/index.ts";
import type { Logger } from "../../observability/index.ts";
import type { RequestContext } from "../../policy/admission/index.ts";
import type { CallContext } from "./handler.ts";
import { metadataList, metadataText, type ServerCall } from "./server-call.ts";
import type { Sidechannel } from "./sidechannel/sidechannel.ts";

/** A call as its handler sees it. The fields of `RequestContext` are own properties, so that a handler can spread them. */
export class HandlerContext implements CallContext {
  readonly caller: RequestContext["caller"];
  readonly signal: AbortSignal;
  readonly maxStalenessMs: number | undefined;
  readonly onOpen: RequestContext["onOpen"];
  readonly onDenied: RequestContext["onDenied"];
  readonly #call: ServerCall;
  readonly #parentLogger: Logger;
  #logger: Logger | undefined;

  constructor(call: ServerCall, logger: Logger) {
    if (!call.context) throw new CodedError("internal", "a handler was called without admission");
    ({
      caller: this.caller,
      signal: this.signal,
      maxStalenessMs: this.maxStalenessMs,
      onOpen: this.onOpen,
      onDenied: this.onDenied,
    } = call.context);
    this.#call = call;
    this.#parentLogger = logger;
  }

  get method(): string {
    return this.#call.method.name;
  }

  get correlationId(): string {
    return this.#call.correlationId;
  }

  get peer(): string {
    return this.#call.peer;
  }

  get consistency(): readonly string[] | undefined {
    return metadataList(this.#call.metadata, "gitaly-consistency");
  }

  get logger(): Logger {
    this.#logger ??= this.#parentLogger.child({
      correlation_id: this.correlationId,
      "grpc.request.fullMethod": `/${this.method}`,
    });
    return this.#logger;
  }

  metadata(key: string): string | undefined {
    return metadataText(this.#call.metadata, key);
  }

  openSidechannel(): Promise<Sidechannel> {
    return openSidechannel(this.#call);
  }

  setTrailer(key: string, value: string): void {
    // Header values must be printable ASCII. Node throws on any other character.
    this.#call.trailer[key] = value.toWellFormed().replaceAll(/[^\x20-\x7e]+/g, encodeURIComponent);
  }
}

/** Opens the sidechannel that a call names. Errors: `internal` if it can have none; those of `Backchannel.openSidechannel`. */
export async function openSidechannel({ backchannel, metadata, signal }: ServerCall): Promise<Sidechannel> {
  const id = metadataList(metadata, "gitaly-sidechannel-id")?.at(-1);
  if (id === undefined) throw new CodedError("internal", "sidechannel: the call names none in gitaly-sidechannel-id");
  if (!backchannel) throw new CodedError("internal", "sidechannel: the client has opened a non-multiplexed connection");
  return await backchannel.openSidechannel(id, signal);
}
