import { logVerbosity, type ServiceDefinition, setLogVerbosity, status } from "@grpc/grpc-js";
import { abortable, type Clock, CodedError, MemoryBudget, neverAborted, type Random, randomHex } from "../../base/index.ts";
import { Acceptor, type ListenerAddress, type NodeTls } from "../../network/index.ts";
import type { Logger, Tracer } from "../../observability/index.ts";
import type { Pipeline } from "../../policy/admission/index.ts";
import type { GrpcAccess } from "../../policy/auth/index.ts";
import type { CallLimits } from "../../policy/limits/index.ts";
import { methodRoute, readDescriptorSet, requestReader, serviceDefinitions } from "../../proto/index.ts";
import { callPermits } from "./call-permits.ts";
import { defaultTimeoutOf, parseGrpcTimeout } from "./deadline.ts";
import { statusTrailers } from "./errors.ts";
import type { ServiceHandlers, ServiceMap } from "./handler.ts";
import { healthService } from "./health-service.ts";
import { type AdmissionDeps, admission, refusals } from "./interceptors/admission.ts";
import { availability, type NodeState } from "./interceptors/availability.ts";
import { maxStaleness } from "./interceptors/max-staleness.ts";
import { observe } from "./interceptors/observe.ts";
import { trace } from "./interceptors/trace.ts";
import { log } from "./observers/log.ts";
import { metrics } from "./observers/metrics.ts";
import { pushCallback } from "./push-callback.ts";
import { type RedirectDeps, redirect } from "./redirect.ts";
import { reflectionService } from "./reflection/reflection-service.ts";
import type { RelayDeps } from "./relay/peer-connection.ts";
import { Relay, relayToOwners } from "./relay/relay.ts";
import { Response } from "./response.ts";
import { defaultRpcOptions, type RpcOptions } from "./rpc-options.ts";
import { type CallRuntime, RunningCall, type ServedMethod } from "./running-call.ts";
import { type CallStep, type Interceptor, metadataText, type RpcMethod } from "./server-call.ts";
import { demuxConnections } from "./sidechannel/demux-connections.ts";
import { Connections, type OnCall } from "./wire/connections.ts";

export interface RpcDeps extends Omit<RedirectDeps, "relayToOwners">, Omit<RelayDeps, "access"> {
  /** Authenticates calls. Undefined if authentication is disabled. */
  readonly access: GrpcAccess | undefined;
  readonly limits: CallLimits;
  readonly pipeline: Pipeline;
  readonly admitSshUser: AdmissionDeps["admitSshUser"];
  /** What request messages draw on. Default: no limit. */
  readonly memory?: MemoryBudget | undefined;
  readonly services: ServiceMap;
  readonly logger: Logger;
  readonly random: Random;
  readonly nodeName: string;
  /** The storages that requests may name. */
  readonly storageNames: readonly string[];
  readonly state: () => NodeState;
  /** Traces calls. Undefined if tracing is disabled. */
  readonly tracer?: Tracer | undefined;
}

/** The node's gRPC endpoint. */
export interface RpcServer extends AsyncDisposable {
  /** Accepts connections at an address. Can be called for several. Errors: those of the platform, such as `EADDRINUSE`. */
  listen(address: ListenerAddress): Promise<ListenerAddress>;
  /** Accepts TLS connections, and requires a client certificate if client CAs are configured. Errors: those of `listen`. */
  listenForTls(address: ListenerAddress, tls: NodeTls): Promise<ListenerAddress>;
  /** Accepts connections on a Unix socket. Nothing may exist at `path`. Errors: those of `listen`. */
  listenOnSocket(path: string): Promise<void>;
  /** Running calls that a drain waits for. Status calls are excluded. */
  readonly runningCalls: number;
  /** Running calls that change a repository. */
  readonly runningWrites: number;
  /** Stops listening and drains. Running calls may finish until `signal` aborts; then the server ends them. */
  close(signal?: AbortSignal): Promise<void>;
  /** Ends every call and connection now. */
  destroy(): Promise<void>;
}

/** After a stop signal, the server waits this long for handlers, then closes without them. */
const handlerGraceMs = 2000;
/** How long the final statuses get to reach their clients. */
const statusFlushMs = 200;
/** After the last call, a drain waits this long for clients to close their connections. */
const closeGraceMs = 3000;

/** Request size limit of the unauthenticated health service. Its requests contain at most a service name. */
const maxUnauthenticatedBytes = 1024;

/** Builds the gRPC server with its interceptors, health and reflection. Call `listen` to start it. */
export async function createRpcServer(options: Partial<RpcOptions>, deps: RpcDeps): Promise<RpcServer> {
  return new GrpcServer({ ...defaultRpcOptions, ...options }, deps);
}

class GrpcServer implements RpcServer {
  readonly #connections: Connections;
  readonly #acceptor: Acceptor;
  readonly #clock: Clock;
  readonly #methods: ReadonlyMap<string, ServedMethod>;
  readonly #relay: Relay;
  readonly #running = new Set<RunningCall>();
  #onIdle = () => {};
  #closed: Promise<void> | undefined;

  constructor(options: RpcOptions, deps: RpcDeps) {
    // The node's own clients use grpc-js, which would write plain text between the JSON log lines.
    if (process.env["GRPC_VERBOSITY"] === undefined) setLogVerbosity(logVerbosity.NONE);
    this.#clock = deps.clock;
    this.#relay = new Relay(deps);
    this.#methods = methodsOf(options, deps, this.#relay);
    const runtime: CallRuntime = {
      firstMessageMs: options.firstMessageMs,
      clock: deps.clock,
      logger: deps.logger,
      memory: deps.memory ?? new MemoryBudget(),
      running: this.#running,
      onIdle: () => this.#onIdle(),
    };
    this.#connections = new Connections(options, deps.clock, this.#onCall(options, deps, runtime));
    const accept = this.#connections.accept.bind(this.#connections);
    this.#acceptor = new Acceptor(demuxConnections(options, deps.clock, accept));
  }

  /** Starts each call as soon as its headers arrive, so that unauthenticated callers cannot fill the memory with messages. */
  #onCall(options: RpcOptions, { access, nodeName: node }: RpcDeps, runtime: CallRuntime): OnCall {
    return (stream, headers, connection) => {
      const { ":path": path = "", "content-type": contentType = "", "grpc-timeout": timeout } = headers;
      // A response to HEAD has no body, so no backpressure would slow the handler of a long response.
      if (headers[":method"] !== "POST") return stream.respond({ ":status": 405 }, { endStream: true });
      if (!contentType.startsWith("application/grpc")) return stream.respond({ ":status": 415 }, { endStream: true });
      const served = this.#methods.get(path);
      if (!served) {
        const message = `this node does not know the method ${path.slice(0, 200)}`;
        const trailers = statusTrailers({ code: status.UNIMPLEMENTED, message, details: [] });
        return new Response(stream).fail({ ...trailers, "gitaly-node": node });
      }
      const { service } = served.method;
      const defaultMs = defaultTimeoutOf(served.method, options);
      const timeoutMs = timeout === undefined ? defaultMs : parseGrpcTimeout(String(timeout));
      let refusal = access?.isPublic(service) === false ? access.refusalOf(headers.authorization) : undefined;
      if (timeoutMs === undefined) refusal ??= new CodedError("invalid_argument", "metadata grpc-timeout is not a time");
      // An endless call that arrives during a drain would block the drain until the call's deadline.
      if (this.#closed !== undefined && isEndless(served)) refusal ??= stoppingError();
      new RunningCall(served, { stream, headers, connection, refusal, timeoutMs: timeoutMs ?? defaultMs }, runtime);
    };
  }

  async listen(address: ListenerAddress): Promise<ListenerAddress> {
    return { host: address.host, port: await this.#acceptor.listen(address) };
  }

  async listenForTls(address: ListenerAddress, tls: NodeTls): Promise<ListenerAddress> {
    return { host: address.host, port: await this.#acceptor.listenForTls(address, tls, { protocol: "h2", requiresClientCert: true }) };
  }

  async listenOnSocket(path: string): Promise<void> {
    await this.#acceptor.listenOnSocket(path);
  }

  get runningCalls(): number {
    return [...this.#running].filter(({ method }) => method.route.target !== undefined).length;
  }

  get runningWrites(): number {
    return [...this.#running].filter(({ method: { route } }) => route.target !== undefined && route.kind === "write").length;
  }

  close(signal: AbortSignal = neverAborted): Promise<void> {
    this.#closed ??= this.#close(signal);
    return this.#closed;
  }

  async #close(signal: AbortSignal): Promise<void> {
    const reason = stoppingError();
    for (const call of this.#running) if (isEndless(call)) call.stop(reason);
    const drained = Promise.all([this.#acceptor.stop(), this.#connections.close()]);
    const stopWaiting = new AbortController();
    await abortable(Promise.race([drained, this.#waitUntilIdle(stopWaiting.signal)]), signal).catch(async () => {
      if (this.#running.size === 0) return;
      for (const call of this.#running) call.stop(reason);
      // The status says whether a write may have been applied; a lost connection would not.
      await this.#waitForHandlers();
      await Promise.race([drained, this.#clock.sleep(statusFlushMs, stopWaiting.signal)]);
    });
    stopWaiting.abort();
    this.#forceClose();
    await drained;
    await this.#waitForHandlers();
  }

  #forceClose(): void {
    this.#connections.destroy();
    this.#relay[Symbol.dispose]();
    // After GOAWAY, Node does not close a connection until its client responds, and an unresponsive client never does.
    void this.#acceptor.destroy();
  }

  /** Resolves when no call has run for `closeGraceMs` and all responses are delivered. */
  async #waitUntilIdle(signal: AbortSignal): Promise<void> {
    do {
      if (this.#running.size > 0) {
        await new Promise<void>((resolve) => {
          this.#onIdle = resolve;
        });
      }
      await this.#clock.sleep(closeGraceMs, signal);
    } while (this.#running.size > 0 || this.#connections.isBusy);
  }

  /** Waits for handlers that still clean up after their calls have ended for the clients. */
  async #waitForHandlers(): Promise<void> {
    if (this.#running.size === 0) return;
    const stopWaiting = new AbortController();
    const idle = new Promise<void>((resolve) => {
      this.#onIdle = resolve;
    });
    await Promise.race([idle, this.#clock.sleep(handlerGraceMs, stopWaiting.signal).catch(() => {})]);
    stopWaiting.abort();
  }

  async destroy(): Promise<void> {
    const closing = this.close(AbortSignal.abort());
    // If a drain was running already, `close` has ignored the aborted signal.
    const reason = stoppingError();
    for (const call of this.#running) call.stop(reason);
    this.#forceClose();
    await closing;
  }

  [Symbol.asyncDispose](): Promise<void> {
    return this.destroy();
  }
}

/**
 * Health watches and similar streams would block a drain forever. The call that requests the drain is exempt: it follows the drain to its
 * end.
 */
function isEndless({ method: { route, type } }: Pick<RunningCall, "method">): boolean {
  return route.target === undefined && type !== "unary" && route.kind === "read";
}

function stoppingError(): CodedError {
  return new CodedError("node_unavailable", "the node is stopping");
}

/** The served methods, by path. */
function methodsOf(options: RpcOptions, deps: RpcDeps, relay: Relay): ReadonlyMap<string, ServedMethod> {
  const names: string[] = [];
  const reflection = reflectionService(readDescriptorSet, () => names);
  const all: ServiceMap = {
    ...deps.services,
    "grpc.health.v1.Health": healthService({ state: deps.state, clock: deps.clock, services: () => names }),
    "grpc.reflection.v1.ServerReflection": reflection,
    "grpc.reflection.v1alpha.ServerReflection": reflection,
  };
  names.push(...Object.keys(all).sort());
  const interceptors = interceptorsOf(options, deps, relay);
  const served = names.flatMap((name) => {
    const definition = serviceDefinitions[name];
    if (!definition) throw new TypeError(`no service ${name} in the .proto files`);
    const maxBytes = deps.access?.isPublic(name) ? maxUnauthenticatedBytes : options.maxReceiveBytes;
    return [...servedMethods(name, definition, all[name] ?? {}, interceptors, maxBytes)];
  });
  return new Map(served);
}

/** The interceptors, in the order in which they see a call. */
function interceptorsOf(options: RpcOptions, deps: RpcDeps, relay: Relay): Interceptor[] {
  const toOwners = redirect(options, { ...deps, relayToOwners: relayToOwners(options, { ...deps, relay }) });
  const router = pushCallback(options, { ...deps, relay }, toOwners);
  return [
    correlationId(deps.random),
    nodeName(deps.nodeName),
    ...(deps.tracer ? [trace(deps.tracer)] : []),
    observe(deps.clock, [log(deps.logger), metrics(deps.metrics)]),
    refusals(deps.pipeline),
    availability(deps.state),
    maxStaleness(),
    admission({ ...deps, router, permitsOf: callPermits(options, deps.limits) }),
  ];
}

const key = "x-gitlab-correlation-id";

/** Keeps the client's correlation id or creates one, and sends it with the response. */
function correlationId(random: Random): Interceptor {
  return (_method, next) => (call) => {
    const given = metadataText(call.metadata, key);
    call.correlationId = given !== undefined && /^[\x21-\x7e]{1,128}$/.test(given) ? given : randomHex(random, 16);
    call.header[key] = call.correlationId;
    return next(call);
  };
}

/** Adds this node's name to every response. */
function nodeName(name: string): Interceptor {
  return (_method, next) => (call) => {
    call.header["gitaly-node"] = name;
    return next(call);
  };
}

/**
 * The methods of one service, by paths such as `/gitaly.RefService/ListRefs`. Every call passes the interceptors first, in their order.
 */
function* servedMethods(
  service: string,
  definition: ServiceDefinition,
  handlers: ServiceHandlers,
  interceptors: readonly Interceptor[],
  maxReceiveBytes: number,
): Generator<[path: string, served: ServedMethod]> {
  for (const [shortName, handler] of Object.entries(handlers)) {
    const { path, requestStream, responseStream, ...codec } = definition[shortName] ?? unknownMethod(service, shortName);
    const type = requestStream ? (responseStream ? "bidi_stream" : "client_stream") : responseStream ? "server_stream" : "unary";
    const method: RpcMethod = {
      name: `${service}/${shortName}`,
      service,
      shortName,
      type,
      route: methodRoute(`${service}/${shortName}`),
    };
    const handle: CallStep = (call) => (call as RunningCall).handle(handler);
    const steps = interceptors.reduceRight((next, interceptor) => interceptor(method, next), handle);
    const reader = requestReader(service, shortName);
    yield [path, { method, steps, ...reader, encode: codec.responseSerialize, encodeRequest: codec.requestSerialize, maxReceiveBytes }];
  }
}

function unknownMethod(service: string, shortName: string): never {
  throw new TypeError(`no method ${service}/${shortName} in the .proto files`);
}
