import { once } from "node:events";
import type { AddressInfo } from "node:net";
import { createServer as createTcpServer } from "node:net";
import type { Clock, LateInit, Random } from "../../base/index.ts";
import type { NodeStatus, PersistedPorts } from "../../cluster/index.ts";
import type { Config, ListenAddress } from "../../config/index.ts";
import type { LoadBalancer } from "../../db/index.ts";
import { type RoleEndpointOptions, roleEndpoints, rolePaths } from "../../db/index.ts";
import { createRpcServer, type RpcServer, rpcNamesOf, type ServiceMap } from "../../grpc/server/index.ts";
import { createServices, type ServicesDeps, tokenAfterChange } from "../../grpc/services/index.ts";
import type { GatewayDeps } from "../../http/server/index.ts";
import { createGateway, type Gateway } from "../../http/server/index.ts";
import type { LfsService } from "../../lfs/index.ts";
import type { NodeTls } from "../../network/index.ts";
import type { Logger, MetricsRegistry, Tracer } from "../../observability/index.ts";
import type { Pipeline } from "../../policy/admission/index.ts";
import type { AuditLog } from "../../policy/audit/index.ts";
import { createGrpcAccess, type HttpAccess } from "../../policy/auth/index.ts";
import type { CallLimits, CallLimitsOptions } from "../../policy/limits/index.ts";
import type { ReadSpread } from "../../routing/index.ts";
import type { PublicObjects } from "../../storage/index.ts";
import { type CloseStack, disposeAsync } from "../close-stack.ts";
import { Advertisement } from "./advertisement.ts";
import { createPipeline } from "./create-pipeline.ts";
import { listenOnFree, type WantedAddress } from "./free-port.ts";
import { openHttpAccess } from "./http-access.ts";
import { openMetricsListener } from "./metrics-listener.ts";
import type { OwnHost } from "./own-host.ts";
import { prepareSocketPath } from "./unix-socket.ts";
import { createWebSites } from "./web-sites.ts";

interface ListenersDeps {
  readonly clock: Clock;
  readonly random: Random;
  readonly logger: Logger;
  readonly metrics: MetricsRegistry;
  readonly tracer: Tracer | undefined;
  readonly tls: NodeTls;
  readonly ownHost: OwnHost;
  readonly closing: CloseStack;
  readonly services: ServicesDeps;
  readonly spread: ReadSpread;
  readonly limits: CallLimits;
  readonly audit: AuditLog | undefined;
  readonly lfsService: LateInit<LfsService>;
  readonly publicObjects: LateInit<PublicObjects>;
  /** Set to the access control of the HTTP listener. */
  readonly httpAccess: LateInit<HttpAccess>;
  readonly status: NodeStatus;
  readonly database: LateInit<LoadBalancer>;
}

/** The gRPC and the HTTP listener, both accepting connections. */
export interface Listeners {
  readonly rpc: RpcServer;
  readonly gateway: Gateway;
  readonly advertisement: Advertisement;
}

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

/** Opens the listeners. They accept connections at once; until the node is ready, calls on repositories fail with `node_unavailable`. */
export async function openListeners(
  config: Config,
  grpcPort: number | undefined,
  persistedPorts: PersistedPorts | undefined,
  avoid: ReadonlySet<number>,
  deps: ListenersDeps,
): Promise<Listeners> {
  const { tls } = deps;
  const pipeline = createPipeline(config, deps);
  const rpc = deps.closing.use("grpc", await createGrpc(config, pipeline, deps), (server) => server.destroy());
  const grpc = config.grpc && grpcPort !== undefined ? await listenForGrpc(rpc, config.grpc, grpcPort, avoid) : undefined;
  const grpcs =
    config.grpcOverTls && (await listenOnFree("grpcs", config.grpcOverTls, avoid, (host, port) => rpc.listenForTls({ host, port }, tls)));
  if (config.socketPath !== undefined) {
    await prepareSocketPath(config.socketPath);
    await rpc.listenOnSocket(config.socketPath);
  }

  const gateway = deps.closing.use("http", await createHttp(config, pipeline, deps), (server) => server.destroy());
  const http = await listenOnFree(
    "http",
    wantedAddress(config.http, persistedPorts?.http, avoid),
    new Set([...avoid, ...(grpc ? [grpc.port] : [])]),
    (host, port) => gateway.listen({ host, port }),
  );
  const https =
    config.https && (await listenOnFree("https", config.https, avoid, (host, port) => gateway.listenForTls({ host, port }, tls)));

  if (config.prometheus) deps.closing.use("prometheus", await openMetricsListener(config.prometheus, deps.metrics), disposeAsync);
  return { rpc, gateway, advertisement: new Advertisement(config, { grpc, grpcs, http, https }, deps.ownHost) };
}

function createGrpc(
  config: Config,
  pipeline: Pipeline,
  { services, spread, limits, httpAccess, status, clock, random, logger, metrics, tracer, tls }: ListenersDeps,
): Promise<RpcServer> {
  const { token, transitioning } = config.auth;
  const served = createServices(services);
  warnOfUnusedLimits(config.limits, served, logger);
  return createRpcServer(
    { unawareClients: config.routing.unawareClients },
    {
      limits,
      pipeline,
      admitSshUser: (...request) => httpAccess.value.admitSshUser(...request),
      clock,
      random,
      logger,
      metrics,
      tracer,
      access: token === undefined ? undefined : createGrpcAccess({ token, transitioning }, { clock, metrics }),
      memory: services.memory,
      services: served,
      tls: tls.forCalls,
      view: () => services.routingView("grpc"),
      placementOf: (path) => services.placementOf(path),
      spread,
      nodeName: services.node.name,
      storageNames: services.storageNames,
      state: () => ({ state: status.state, serves: status.serves, withdrawn: status.withdrawal !== "", reason: status.waitingFor }),
    },
  );
}

async function createHttp(config: Config, pipeline: Pipeline, deps: ListenersDeps): Promise<Gateway> {
  const { services, lfsService, publicObjects, status, database, clock, logger, metrics } = deps;
  const { storageNames, node, tokens } = services;
  const access = await openHttpAccess(config, { ...deps, tokens });
  deps.httpAccess.set(access);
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
      tracer: deps.tracer,
      lfs: lfsService,
      memory: services.memory,
      tls: deps.tls.forCalls,
      smartHttp: services.smartHttp,
      openObject: (path, query, signal) => publicObjects.value.open(path, query, signal),
      consistency: (name, given, signal) => tokenAfterChange(services, name, given, signal),
      view: () => services.routingView("http"),
      placementOf: (path) => services.placementOf(path),
      spread: deps.spread,
      sites: createWebSites(config, deps),
      extraRoutes: (app) => {
        if (!services.standalone) addRoleRoutes(app, node.name, database, config.database.roleEndpoints);
      },
      ready: () => ({ ready: status.notReadyReason === "", reason: status.notReadyReason }),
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
  database: LateInit<LoadBalancer>,
  options: RoleEndpointOptions,
): void {
  const handle = roleEndpoints(() => database.ifSet, options);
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
