import { once } from "node:events";
import { createServer } from "node:http";
import { type AddressInfo, createServer as createTcpServer } from "node:net";
import { type Clock, CodedError, type KnownRepository, splitHostPort, startDeadline } from "../../base/index.ts";
import { readPersistedHost } from "../../cluster/index.ts";
import type { Config, ListenAddress } from "../../config/index.ts";
import { type LoadBalancer, type RoleEndpointOptions, roleEndpoints, rolePaths } from "../../db/index.ts";
import { createRpcServer, type RpcServer, rpcNamesOf, type ServiceMap } from "../../grpc/server/index.ts";
import { createServices, type ServicesDeps, tokenAfterChange } from "../../grpc/services/index.ts";
import { createApi } from "../../http/api/index.ts";
import { createGateway, type Gateway, type GatewayDeps } from "../../http/server/index.ts";
import type { WebSite } from "../../http/site/index.ts";
import { createPages, LastCommits, TextRenderer } from "../../http/ui/index.ts";
import type { Logger, MetricsRegistry } from "../../observability/index.ts";
import { Pipeline, type PipelineDeps } from "../../policy/admission/index.ts";
import { createGrpcAccess } from "../../policy/auth/index.ts";
import type { CallLimitsOptions } from "../../policy/limits/index.ts";
import { ReadSpread } from "../../routing/index.ts";
import { advertisedOverTls } from "../checks/check-tls.ts";
import { disposeAsync } from "../close-stack.ts";
import { type ListenerFacts, notReadyReason } from "../node-facts.ts";
import type { NodeMode } from "../node-mode.ts";
import type { NodeParts } from "../node-parts.ts";
import type { NodeServices } from "../open-services.ts";
import { ClusterOverview } from "../overview/cluster-overview.ts";
import { Advertisement } from "./advertisement.ts";
import { listenOnFree, type WantedAddress } from "./free-port.ts";
import { OwnHost } from "./own-host.ts";
import { prepareSocketPath } from "./unix-socket.ts";

interface Deps extends Omit<PipelineDeps, "exists"> {
  readonly repositories: ServicesDeps["repositories"];
  readonly clock: Clock;
}

/** With stale reads, a lookup waits no longer for the object store than a read does. */
const staleLookupMs = 3000;

/** The configured address; if no port is configured, with the port of the last start. */
export function wantedAddress(configured: ListenAddress, persistedPort: number | undefined, avoid: ReadonlySet<number>): WantedAddress {
  const { host, port, explicit } = configured;
  if (explicit || persistedPort === undefined || avoid.has(persistedPort)) return { host, port, explicit };
  return { host, port: persistedPort, explicit: false };
}

/** Finds a free port for the gRPC listener before it exists: the node's name may contain the port. */
export async function findGrpcPort(wanted: WantedAddress, avoid: ReadonlySet<number>): Promise<number> {
  return listenOnFree("grpc", wanted, avoid, async (host, port) => {
    const server = createTcpServer();
    server.listen({ host, port, exclusive: true });
    await once(server, "listening");
    const boundPort = (server.address() as AddressInfo).port;
    server.close();
    await once(server, "close");
    return boundPort;
  });
}

/** What both listeners are built from. */
interface ListenersDeps {
  readonly parts: NodeParts;
  readonly mode: NodeMode;
  readonly services: NodeServices;
  readonly pipeline: Pipeline;
  readonly spread: ReadSpread;
}

/** The gRPC and the HTTP server of a node. */
export class Listeners implements ListenerFacts {
  readonly rpc: RpcServer;
  readonly gateway: Gateway;
  readonly #config: Config;
  readonly #parts: NodeParts;
  #advertisement: Advertisement | undefined;

  private constructor(config: Config, parts: NodeParts, rpc: RpcServer, gateway: Gateway) {
    this.#config = config;
    this.#parts = parts;
    this.rpc = rpc;
    this.gateway = gateway;
  }

  /** Creates the servers, which do not listen yet. The node closes them. */
  static async create(config: Config, parts: NodeParts, mode: NodeMode, services: NodeServices): Promise<Listeners> {
    const { clock, random, audit, closing } = parts;
    const pipeline = createPipeline(config, { clock, audit, repositories: services.repositories, limits: services.limits });
    const deps = { parts, mode, services, pipeline, spread: new ReadSpread({ clock, random }) };
    const rpc = closing.use("grpc", await createGrpc(config, deps), (server) => server.destroy());
    const gateway = closing.use("http", await createHttp(config, deps), (server) => server.destroy());
    return new Listeners(config, parts, rpc, gateway);
  }

  get httpUrl(): string {
    return this.#advertisement?.current.httpUrl ?? "";
  }

  get tlsHosts(): readonly string[] {
    const { grpcsAddress = "", httpsAddress = "" } = this.#advertisement?.current ?? {};
    return advertisedOverTls(this.#config, grpcsAddress, httpsAddress).flatMap((address) => splitHostPort(address)?.host ?? []);
  }

  get runningCalls(): number {
    return this.rpc.runningCalls + this.gateway.runningRequests;
  }

  /** Binds all ports, and returns the addresses for clients and peers. Errors: `failed_precondition` if a port is taken. */
  async listen(grpcPort: number | undefined): Promise<Advertisement> {
    const [config, { rpc, gateway }] = [this.#config, this];
    const { tls, persistedPorts, avoidPorts: avoid, dataDir, metrics, closing } = this.#parts;
    const grpc = config.grpc && grpcPort !== undefined ? await listenForGrpc(rpc, config.grpc, grpcPort, avoid) : undefined;
    const grpcs =
      config.grpcOverTls && (await listenOnFree("grpcs", config.grpcOverTls, avoid, (host, port) => rpc.listenForTls({ host, port }, tls)));
    if (config.socketPath !== undefined) {
      await prepareSocketPath(config.socketPath);
      await rpc.listenOnSocket(config.socketPath);
    }

    const http = await listenOnFree(
      "http",
      wantedAddress(config.http, persistedPorts?.http, avoid),
      new Set([...avoid, ...(grpc ? [grpc.port] : [])]),
      (host, port) => gateway.listen({ host, port }),
    );
    const https =
      config.https && (await listenOnFree("https", config.https, avoid, (host, port) => gateway.listenForTls({ host, port }, tls)));

    if (config.prometheus) closing.use("prometheus", await openMetricsListener(config.prometheus, metrics), disposeAsync);
    this.#advertisement = new Advertisement(config, { grpc, grpcs, http, https }, new OwnHost(readPersistedHost(dataDir)));
    return this.#advertisement;
  }
}

function createGrpc(config: Config, { parts, mode, services, pipeline, spread }: ListenersDeps): Promise<RpcServer> {
  const { clock, random, logger, metrics, tracer, tls, status } = parts;
  const { limits, httpAccess } = services;
  const { token } = config.auth;
  const served = createServices(services);
  warnOfUnusedLimits(config.limits, served, logger);
  return createRpcServer(
    { unawareClients: config.routing.unawareClients },
    {
      limits,
      pipeline,
      admitSshUser: (...request) => httpAccess.admitSshUser(...request),
      clock,
      random,
      logger,
      metrics,
      tracer,
      access: token === undefined ? undefined : createGrpcAccess({ ...config.auth, token }, { clock, metrics }),
      memory: services.memory,
      services: served,
      tls: tls.forCalls,
      view: () => services.routingView("grpc"),
      placementOf: (path) => services.placementOf(path),
      spread,
      nodeName: services.node.name,
      storageNames: services.storageNames,
      state: () => ({
        state: status.state,
        serves: status.serves,
        withdrawn: status.withdrawal !== "" || Boolean(mode.presence?.storageError),
        reason: status.waitingFor,
      }),
    },
  );
}

function createHttp(config: Config, { parts, mode, services, pipeline, spread }: ListenersDeps): Promise<Gateway> {
  const { clock, logger, metrics, tracer, tls, status } = parts;
  const { storageNames, node, httpAccess: access, lfs } = services;
  const publicObjects = () => {
    const found = mode.presence?.publicObjects;
    if (!found) throw new CodedError("not_found", "this node gives no objects to clients");
    return found;
  };
  return createGateway(
    {
      nodeName: node.name,
      storageNames,
      http: config.routing.http,
      metricsRoute: config.prometheus === undefined,
      advertisedUrl: config.advertiseHttp,
      trustedProxies: config.httpAccess.trustedProxies ?? [],
    },
    {
      access,
      pipeline,
      clock,
      logger,
      metrics,
      tracer,
      lfs,
      memory: services.memory,
      tls: tls.forCalls,
      smartHttp: services.smartHttp,
      openObject: (path, query, signal) => publicObjects().open(path, query, signal),
      consistency: (name, given, signal) => tokenAfterChange(services, name, given, signal),
      view: () => services.routingView("http"),
      placementOf: (path) => services.placementOf(path),
      spread,
      sites: createWebSites(config, parts, services),
      extraRoutes: (app) => {
        if (!services.standalone) addRoleRoutes(app, node.name, () => mode.presence?.database, config.database.roleEndpoints);
      },
      ready: () => {
        const reason = notReadyReason(status, mode);
        return { ready: reason === "", reason };
      },
    },
  );
}

/** Another program may have taken the port since it was found free. If any port was allowed, the next free one will do. */
function listenForGrpc(rpc: RpcServer, { host, port, explicit }: ListenAddress, foundPort: number, avoid: ReadonlySet<number>) {
  const wanted = { host, port: foundPort, explicit: explicit && port !== 0 };
  return listenOnFree("grpc", wanted, avoid, (host, port) => rpc.listen({ host, port }));
}

/** Adds the database's role endpoints to the HTTP listener. They respond with 503 until the node has a database. */
function addRoleRoutes(
  app: Parameters<NonNullable<GatewayDeps["extraRoutes"]>>[0],
  nodeName: string,
  database: () => LoadBalancer | undefined,
  options: RoleEndpointOptions,
): void {
  const handle = roleEndpoints(database, options);
  for (const path of rolePaths) {
    app.all(path, (request, reply) => {
      reply.hijack();
      reply.raw.setHeader("Gitaly-Node", nodeName);
      handle(request.raw, reply.raw);
    });
  }
}

/** Warns of limits for RPCs that this node does not serve, such as some of Gitaly's. */
function warnOfUnusedLimits({ concurrency, rates }: CallLimitsOptions, services: ServiceMap, logger: Logger): void {
  const served = new Set(rpcNamesOf(services));
  const unused = new Set([...concurrency, ...rates].map(({ method }) => method).filter((method) => !served.has(method)));
  if (unused.size > 0) logger.warn("some limits have no effect, because this node does not serve their RPCs", { rpcs: [...unused] });
}

/** The pipeline that both listeners share. */
function createPipeline(config: Config, { repositories, limits, audit, clock }: Deps): Pipeline {
  const lookUp = async (name: KnownRepository, signal: AbortSignal) =>
    name.id === undefined ? await repositories().exists(name, signal) : (await repositories().generations?.idOf(name, signal)) === name.id;
  const lookUpBriefly = async (name: KnownRepository, signal: AbortSignal) => {
    using deadline = startDeadline(clock, staleLookupMs, signal);
    try {
      return await lookUp(name, deadline.signal);
    } catch (cause) {
      if (signal.aborted || !deadline.signal.aborted) throw cause;
      throw new CodedError("store_unavailable", "the object store timed out", {}, { retryAfterMs: 2000, cause });
    }
  };
  return new Pipeline({ limits, audit, exists: config.objectStorage.onOutage === "stale" ? lookUpBriefly : lookUp });
}

/** Serves `/metrics` on a separate port. Errors: `failed_precondition` if the port is in use. */
async function openMetricsListener(address: ListenAddress, metrics: MetricsRegistry): Promise<AsyncDisposable> {
  const server = createServer({ requestTimeout: 30_000 }, (request, response) => {
    if (request.method !== "GET" || request.url !== "/metrics") {
      response.writeHead(404, { "Content-Type": "text/plain" }).end("only GET /metrics is here\n");
      return;
    }
    metrics.expose().then(
      (page) => response.writeHead(200, { "Content-Type": metrics.contentType }).end(page),
      () => response.writeHead(500).end(),
    );
  });
  await listenOnFree("prometheus", address, new Set(), async (host, port) => {
    server.listen({ host, port });
    await once(server, "listening");
  });
  return {
    [Symbol.asyncDispose]: async () => {
      server.close();
      server.closeAllConnections();
      await once(server, "close");
    },
  };
}

/** What the HTTP listener serves besides git, in routing order: the first match wins. */
function createWebSites({ auth }: Pick<Config, "auth">, parts: NodeParts, services: NodeServices): readonly WebSite[] {
  const { tls, closing, clock, random, logger, tasks } = parts;
  const { repositories, lfs, storageNames, memory } = services;
  const text = closing.use("text renderer", new TextRenderer({}, { clock, logger }), disposeAsync);
  const lastCommits = closing.use("last commits", new LastCommits({ repositories, clock, logger, tasks }), disposeAsync);
  const cluster = new ClusterOverview({ token: auth.token, tls: tls.forCalls }, { services, clock, tasks });
  closing.use("cluster overview", cluster, disposeAsync);
  return [
    createApi({ repositories, lfs, storageNames, clock, memory }),
    createPages({ repositories, lfs, storageNames, cluster, text, lastCommits, clock, random, logger }),
  ];
}
