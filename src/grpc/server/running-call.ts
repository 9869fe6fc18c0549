import type { IncomingHttpHeaders, OutgoingHttpHeaders, ServerHttp2Stream } from "node:http2";
import { type Clock, CodedError, type MemoryBudget, type RepositoryName, sharedAbortController } from "../../base/index.ts";
import type { Logger } from "../../observability/index.ts";
import type { RequestReader } from "../../proto/index.ts";
import { callStatusOf, decisiveError, statusTrailers } from "./errors.ts";
import type { CallContext, Handler } from "./handler.ts";
import { HandlerContext } from "./handler-context.ts";
import type { RelayedCall } from "./relay/relayed-call.ts";
import { RequestStream, UnaryRequest } from "./requests.ts";
import { Response } from "./response.ts";
import type { CallStep, RpcMethod, ServerCall } from "./server-call.ts";
import type { Backchannel } from "./sidechannel/backchannel.ts";
import type { Connection } from "./wire/connections.ts";

/** The parts that all calls of a server share. */
export interface CallRuntime {
  /** Milliseconds that a client may take to send the first message of a request stream. */
  readonly firstMessageMs: number;
  readonly clock: Clock;
  readonly logger: Logger;
  readonly memory: MemoryBudget;
  /** The calls that have not ended yet. */
  readonly running: Set<RunningCall>;
  /** Called when the last running call has ended. */
  onIdle(): void;
}

/** A method with its interceptor chain and codecs. */
export interface ServedMethod extends RequestReader {
  readonly method: RpcMethod;
  readonly steps: CallStep;
  readonly encode: (message: object) => Uint8Array;
  readonly encodeRequest: (message: object) => Uint8Array;
  /** The largest request message, in bytes. */
  readonly maxReceiveBytes: number;
}

/** A call whose headers have arrived. */
export interface IncomingCall {
  readonly stream: ServerHttp2Stream;
  readonly headers: IncomingHttpHeaders;
  readonly connection: Connection;
  /** Why the call is rejected, regardless of its messages. */
  readonly refusal: CodedError | undefined;
  readonly timeoutMs: number;
}

/** A call that takes longer is slow: its response header is sent early, and its deadline gets its own timer. */
const slowMs = 20;

/** One call from its start to its end. */
export class RunningCall implements ServerCall {
  readonly method: RpcMethod;
  readonly metadata: IncomingHttpHeaders;
  readonly peer: string;
  readonly backchannel: Backchannel | undefined;
  readonly refusal: CodedError | undefined;
  readonly header: OutgoingHttpHeaders = {};
  readonly trailer: OutgoingHttpHeaders = {};
  repository: RepositoryName | undefined;
  context: ServerCall["context"];
  isCallback = false;
  correlationId = "";
  maxStalenessMs: number | undefined;
  received = 0;
  sent = 0;
  readonly #served: ServedMethod;
  readonly #runtime: CallRuntime;
  readonly #abort = sharedAbortController();
  /** Undefined if the call is rejected: its request data is discarded. */
  readonly #requests: UnaryRequest | RequestStream | undefined;
  readonly #response: Response;
  readonly #deadlineAtMs: number;
  #timer: Disposable;
  /** The response of a unary or client-streaming method. It is sent together with the status. */
  #unaryResponse: Uint8Array | undefined;
  #isSlow = false;
  #isHandled = false;
  #state: "arriving" | "running" | "over" = "arriving";

  /** Starts the call, which then runs on its own. */
  constructor(served: ServedMethod, { stream, headers, connection, refusal, timeoutMs }: IncomingCall, runtime: CallRuntime) {
    const { clock } = runtime;
    this.#served = served;
    this.#runtime = runtime;
    this.method = served.method;
    this.metadata = headers;
    this.peer = connection.peer;
    this.backchannel = connection.backchannel;
    this.refusal = refusal;
    this.#response = new Response(stream);
    this.#deadlineAtMs = clock.monotonic() + timeoutMs;
    runtime.running.add(this);
    stream.once("close", () => this.#onStreamClosed());
    // Most calls end before this timer fires, and timers of equal duration are cheap.
    this.#timer = clock.timer(Math.min(slowMs, timeoutMs), () => this.#markSlow());
    const { decode, countFields } = served;
    const format = { decode, countFields, encoding: headers["grpc-encoding"] as string | undefined, maxBytes: served.maxReceiveBytes };
    const takesStream = this.method.type === "client_stream" || this.method.type === "bidi_stream";
    if (!refusal && !takesStream) this.#requests = new UnaryRequest(stream, format, runtime.memory, () => void this.#run());
    else {
      if (!refusal) this.#requests = new RequestStream(stream, format, runtime, this.signal);
      void this.#run();
    }
  }

  get signal(): AbortSignal {
    return this.#abort.signal;
  }

  first(): object | undefined | Promise<object | undefined> {
    this.signal.throwIfAborted();
    return this.#requests?.first();
  }

  /** Aborts the call with an error, unless it has ended. */
  stop(reason: CodedError): void {
    if (this.#state === "over") return;
    this.#abort.abort(reason);
    void this.#run();
  }

  /** Runs the handler and sends its messages. */
  async handle(handler: Handler): Promise<void> {
    this.signal.throwIfAborted();
    const stream = this.#requests instanceof RequestStream ? this.#requests : undefined;
    const request = stream ? this.#counted(stream.all()) : this.first();
    this.#isHandled = true;
    // The header tells the client that a handler has started, so the client may send data that it cannot replay. If the request is
    // complete, it is cheaper to send the header with the response.
    if (this.#isSlow || stream) this.#response.begin(this.header);
    try {
      if (!stream) this.received++;
      const context = new HandlerContext(this, this.#runtime.logger);
      const reply = (handler as (request: unknown, context: CallContext) => Promise<object> | AsyncIterable<object>)(request, context);
      if (this.method.type === "unary" || this.method.type === "client_stream") {
        this.#unaryResponse = this.#served.encode(await (reply as Promise<object>));
        this.sent++;
      } else await this.#sendAll(reply as AsyncIterable<object>);
    } catch (error) {
      throw this.signal.aborted ? interruptionError(this.method, this.signal.reason, error) : error;
    }
    this.signal.throwIfAborted();
  }

  /** The call in the form that is relayed. Until a member has accepted it, it can still go to a local handler or another member. */
  async toRelay(): Promise<Omit<RelayedCall, "metadata">> {
    const { signal } = this;
    const first = this.#served.encodeRequest((await this.first()) as object);
    return {
      ...{ path: `/${this.method.name}`, first, signal },
      rest: this.#requests instanceof RequestStream ? this.#encoded(this.#requests.rest()) : undefined,
      timeoutMs: this.#deadlineAtMs - this.#runtime.clock.monotonic(),
      onHeader: (header) => {
        this.#isHandled = true;
        this.received = 1;
        this.#response.begin({ ...this.header, ...header });
      },
      send: (message) => {
        this.sent++;
        return this.#response.send(message, signal);
      },
    };
  }

  async *#encoded(requests: AsyncIterable<object>): AsyncGenerator<Uint8Array> {
    for await (const message of this.#counted(requests)) yield this.#served.encodeRequest(message);
  }

  async #run(): Promise<void> {
    if (this.#state !== "arriving") return;
    this.#state = "running";
    try {
      await this.#served.steps(this);
      this.#state = "over";
      this.#response.begin(this.header);
      this.#response.end(this.trailer, this.#unaryResponse);
    } catch (error) {
      this.#state = "over";
      if (this.#isHandled) this.#response.begin(this.header);
      // The trailers repeat the header. They show the client that the node ended the call, and that the connection was not lost.
      this.#response.fail({ ...this.trailer, ...this.header, ...statusTrailers(callStatusOf(error, this.correlationId)) });
    } finally {
      this.#timer[Symbol.dispose]();
      this.#requests?.[Symbol.dispose]();
      const { running } = this.#runtime;
      running.delete(this);
      if (running.size === 0) this.#runtime.onIdle();
    }
  }

  async #sendAll(messages: AsyncIterable<object>): Promise<void> {
    for await (const message of messages) {
      this.#response.begin(this.header);
      this.sent++;
      await this.#response.send(this.#served.encode(message), this.signal);
    }
  }

  async *#counted(requests: AsyncIterable<object>): AsyncGenerator<object> {
    for await (const message of requests) {
      this.received++;
      yield message;
    }
  }

  #markSlow(): void {
    this.#isSlow = true;
    if (this.#isHandled) this.#response.begin(this.header);
    const { clock } = this.#runtime;
    const leftMs = Math.max(0, this.#deadlineAtMs - clock.monotonic());
    this.#timer = clock.timer(leftMs, () => this.stop(deadlineExceeded()));
  }

  #onStreamClosed(): void {
    if (this.#state === "over") return;
    // Clients end a call themselves when its deadline passes. Timers may fire a few milliseconds early.
    const isLate = this.#runtime.clock.monotonic() >= this.#deadlineAtMs - 5;
    this.stop(isLate ? deadlineExceeded() : new CodedError("cancelled", "the client cancelled the call or went away"));
  }
}

/**
 * The error of a call that was aborted while its handler ran. If the node stopped during a write, the outcome is
 * unknown.
 */
export function interruptionError(method: RpcMethod, reason: unknown, error: unknown): unknown {
  if (decisiveError(error)?.code === "outcome_unknown") return error;
  if (method.route.kind === "read" || !CodedError.is(reason, "node_unavailable")) return reason;
  return new CodedError("outcome_unknown", "the node stopped while it worked on the call; fetch and compare", {}, { cause: error });
}

function deadlineExceeded(): CodedError {
  return new CodedError("deadline_exceeded", "deadline passed");
}
