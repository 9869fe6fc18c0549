import type { Client } from "@grpc/grpc-js";
import type { MethodDefinition } from "@grpc/proto-loader";
import { type Clock, CodedError, type Random, sharedAbortController, systemClock, systemRandom } from "../base/index.ts";
import type { CommitServiceDefinition, CommitServiceHandlers } from "../proto/gen/gitaly/CommitService.ts";
import type { OperationServiceDefinition, OperationServiceHandlers } from "../proto/gen/gitaly/OperationService.ts";
import type { RefServiceDefinition, RefServiceHandlers } from "../proto/gen/gitaly/RefService.ts";
import type { RepositoryServiceDefinition, RepositoryServiceHandlers } from "../proto/gen/gitaly/RepositoryService.ts";
import type { ServerServiceDefinition, ServerServiceHandlers } from "../proto/gen/gitaly/ServerService.ts";
import type { SmartHTTPServiceDefinition, SmartHTTPServiceHandlers } from "../proto/gen/gitaly/SmartHTTPService.ts";
import type { SSHServiceDefinition, SSHServiceHandlers } from "../proto/gen/gitaly/SSHService.ts";
import type { ClusterServiceDefinition, ClusterServiceHandlers } from "../proto/gen/gitaly_gossip/v1/ClusterService.ts";
import type { HealthDefinition, HealthHandlers } from "../proto/gen/grpc/health/v1/Health.ts";
import { type Address, parseAddress } from "./address.ts";
import { CallRunner, type Requests } from "./call-runner.ts";
import { ChannelPool } from "./channel-pool.ts";
import { type ClientMethod, methodsOf } from "./client-method.ts";
import { type CallOptions, type ClientOptions, defaultClientOptions } from "./client-options.ts";
import { Consistency } from "./consistency.ts";
import { OwnerCache } from "./owner-cache.ts";
import { RingWatch } from "./ring-watch.ts";

type Known<T> = { [K in keyof T as string extends K ? never : K]: T[K] };

/**
 * Derives a method's function from the handler type of grpc-js: it takes a request or a stream, and a callback or none.
 */
type CallOf<Method, Handle> =
  Method extends MethodDefinition<infer Request, infer _Response, infer _RequestOut, infer Response>
    ? Handle extends (call: infer Call, ...rest: infer Rest) => unknown
      ? (
          request: Call extends { request: unknown } ? Request : AsyncIterable<Request> | Request,
          options?: CallOptions,
        ) => Rest extends [] ? AsyncIterable<Response> : Promise<Response>
      : never
    : never;

/**
 * The calls of a service. A single request is a message and a single response a Promise; streams are AsyncIterables.
 * `Definition` and `Handlers` are the generated types of the service.
 */
type TypedService<Definition, Handlers> = {
  readonly [K in keyof Known<Definition> & keyof Handlers & string as CamelCaseName<K>]: CallOf<Definition[K], Handlers[K]>;
};

/** The camelCase name of a method. A leading acronym is lowercased as a whole. */
type CamelCaseName<Name extends string> = Name extends `SSH${infer Rest}` ? `ssh${Rest}` : Uncapitalize<Name>;

export interface ClientDeps {
  readonly clock: Clock;
  readonly random: Random;
  /** Opens a connection to the node at a URL. Default: over the network. Simulations replace it. */
  readonly connect?: (url: string) => Client;
}

/**
 * Calls the services of a cluster, at the node that owns the repository. Errors are `CodedError`s with
 * `fields.grpcCode`.
 */
export class GitalyClient implements AsyncDisposable {
  readonly server: TypedService<ServerServiceDefinition, ServerServiceHandlers>;
  readonly repository: TypedService<RepositoryServiceDefinition, RepositoryServiceHandlers>;
  readonly ref: TypedService<RefServiceDefinition, RefServiceHandlers>;
  readonly commit: TypedService<CommitServiceDefinition, CommitServiceHandlers>;
  readonly operation: TypedService<OperationServiceDefinition, OperationServiceHandlers>;
  readonly smartHttp: TypedService<SmartHTTPServiceDefinition, SmartHTTPServiceHandlers>;
  readonly ssh: TypedService<SSHServiceDefinition, SSHServiceHandlers>;
  readonly cluster: TypedService<ClusterServiceDefinition, ClusterServiceHandlers>;
  readonly health: TypedService<HealthDefinition, HealthHandlers>;
  readonly #runner: CallRunner;
  readonly #consistency: Consistency;
  readonly #pool: ChannelPool;
  readonly #closed = sharedAbortController();

  constructor(options: Partial<ClientOptions> & Pick<ClientOptions, "addresses">, deps: Partial<ClientDeps> = {}) {
    const all: ClientOptions = { ...defaultClientOptions, ...options };
    const addresses = [all.addresses].flat().map(parseAddress);
    if (addresses.length === 0) throw new CodedError("invalid_argument", "the client needs an address");
    const clock = deps.clock ?? systemClock;
    this.#pool = new ChannelPool(all, { clock, connect: deps.connect });
    this.#consistency = new Consistency(all.consistency ?? "");
    const random = deps.random ?? systemRandom;
    const ownerCache = new OwnerCache(all.maxRememberedRepositories);
    const closed = this.#closed.signal;
    const ringWatch = new RingWatch({ clock, random, ownerCache, closed, watch: (nodes, signal) => this.#watchRing(nodes, signal) });
    this.#runner = new CallRunner(all, {
      clock,
      random,
      ownerCache,
      ringWatch,
      addresses,
      closed,
      pool: this.#pool,
      consistency: this.#consistency,
    });
    this.server = this.#service("gitaly.ServerService");
    this.repository = this.#service("gitaly.RepositoryService");
    this.ref = this.#service("gitaly.RefService");
    this.commit = this.#service("gitaly.CommitService");
    this.operation = this.#service("gitaly.OperationService");
    this.smartHttp = this.#service("gitaly.SmartHTTPService");
    this.ssh = this.#service("gitaly.SSHService");
    this.cluster = this.#service("gitaly_gossip.v1.ClusterService");
    this.health = this.#service("grpc.health.v1.Health");
  }

  /** This client's consistency tokens, for the option `consistency` of another client; "" if there are none. */
  get consistency(): string {
    return this.#consistency.text;
  }

  #service<T>(name: string): T {
    return Object.fromEntries(
      methodsOf(name).map(([key, method]) => [key, (request: object, options: CallOptions = {}) => this.#call(method, request, options)]),
    ) as T;
  }

  #call(method: ClientMethod, request: object, options: CallOptions): AsyncIterable<object> | Promise<object> {
    const { requestStream, responseStream } = method.definition;
    const isStream = requestStream && Symbol.asyncIterator in request;
    const requests = isStream ? (request as AsyncIterable<object>)[Symbol.asyncIterator]() : single(request);
    const responses = this.#runner.run(method, requests, options);
    return responseStream ? responses : singleResponse(responses, method);
  }

  #watchRing(nodes: readonly Address[], signal: AbortSignal): AsyncIterable<object> {
    return this.#runner.run(watchRing, single({}), { signal }, nodes);
  }

  /** Ends all calls and closes all connections. */
  async close(): Promise<void> {
    this.#closed.abort(new CodedError("cancelled", "the client is closed"));
    this.#pool.close();
  }

  [Symbol.asyncDispose](): Promise<void> {
    return this.close();
  }
}

const [, watchRing] = methodsOf("gitaly_gossip.v1.ClusterService").find(([name]) => name === "watchRing") as [string, ClientMethod];

function single(request: object): Requests {
  const messages = [request].values();
  return { isSingle: true, next: async () => messages.next() };
}

/** Reads the stream to its end, because the status comes after the message. */
async function singleResponse(responses: AsyncIterable<object>, method: ClientMethod): Promise<object> {
  let response: object | undefined;
  for await (const message of responses) response = message;
  if (!response) throw new CodedError("protocol_error", "the node sent no response", { method: method.name });
  return response;
}
