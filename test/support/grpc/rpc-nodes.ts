import { defaultPlacement, type Placement, systemClock, systemRandom } from "../../../src/base/index.ts";
import { MemberViews } from "../../../src/cluster/membership/member-view.ts";
import { createRpcServer, type NodeState, type RpcOptions, type RpcServer, type ServiceMap } from "../../../src/grpc/server/index.ts";
import { watchRing } from "../../../src/grpc/services/cluster/watch-ring.ts";
import { type Logger, type Metrics, noMetrics, silentLogger } from "../../../src/observability/index.ts";
import type { GrpcAccess } from "../../../src/policy/auth/index.ts";
import { CallLimits, type CallLimitsOptions, noCallLimits } from "../../../src/policy/limits/index.ts";
import { Ring } from "../../../src/ring/index.ts";
import { type MemberInfo, type MemberView, ReadSpread } from "../../../src/routing/index.ts";
import { testPipeline } from "../policy/test-pipeline.ts";

/** A node with a real gRPC server and a view of the cluster that the test sets. */
interface RpcNode {
  readonly name: string;
  readonly server: RpcServer;
  /** HOST:PORT */
  readonly address: string;
  /** The methods whose handlers started, in order. */
  readonly handled: string[];
  view: MemberView;
  state: NodeState;
}

export interface RpcNodes extends AsyncDisposable {
  readonly nodes: readonly RpcNode[];
  /**
   * Returns a relative path whose owners are exactly these nodes, in order, in the view that all nodes share at the
   * start.
   */
  pathOwnedBy(...names: string[]): string;
}

interface NodeOptions {
  readonly rpc?: Partial<RpcOptions>;
  readonly metrics?: Metrics;
  readonly logger?: Logger;
  readonly access?: GrpcAccess;
  readonly limits?: Partial<CallLimitsOptions>;
  /** Where the repositories are served, on every node. */
  readonly placementOf?: (relativePath: string) => Placement;
  /** Whether redirects spread reads over the owners, as nodes do, and not in the ring's order. */
  readonly spreads?: boolean;
  /** For a single node. Default 0. */
  readonly port?: number;
}

/** Starts nodes n1, n2, … on free ports. Each sees all others as ready. */
export async function startRpcNodes(
  count: number,
  services: (name: string) => ServiceMap,
  options: NodeOptions & { replicas?: number } = {},
): Promise<RpcNodes> {
  const names = Array.from({ length: count }, (_, i) => `n${i + 1}`);
  const ring = new Ring(
    names.map((name) => ({ name, weight: 1 })),
    { replicas: options.replicas ?? 1 },
  );
  const nodes: RpcNode[] = [];
  for (const name of names) nodes.push(await startNode(name, services(name), ring, options));
  const members = nodes.map(({ name, address }) => memberOf(name, address));
  for (const node of nodes) node.view = { self: node.name, members, ring };
  return {
    nodes,
    pathOwnedBy: (...owners) => {
      for (let i = 0; ; i++) {
        const path = `group/project-${i}.git`;
        const found = ring.owners(`default\0${path}`, owners.length).map((site) => site.name);
        if (found.join() === owners.join()) return path;
      }
    },
    [Symbol.asyncDispose]: async () => {
      await Promise.all(nodes.map(({ server }) => server.destroy()));
    },
  };
}

/** A ready member at an address. */
export function memberOf(name: string, grpcAddress: string): MemberInfo {
  return {
    name,
    status: "ready",
    grpcAddress,
    grpcTls: false,
    httpUrl: "",
    gossipAddress: "",
    weight: 1,
    zone: "",
    version: "test",
    note: "",
    loadPercent: 0,
  };
}

async function startNode(name: string, services: ServiceMap, ring: Ring, options: NodeOptions): Promise<RpcNode> {
  const handled: string[] = [];
  const views = new MemberViews(name);
  views.publish({ self: name, members: [], ring });
  const node: { view: MemberView; state: NodeState } = {
    get view() {
      return views.current;
    },
    set view(view) {
      views.publish(view);
    },
    state: { state: "ready" },
  };
  const cluster = { WatchRing: watchRing({ routingView: () => views.current, onViewChange: (listener) => views.onChange(listener) }) };
  const metrics = options.metrics ?? noMetrics;
  const limits = new CallLimits({ ...noCallLimits, ...options.limits }, { clock: systemClock, metrics });
  const server = await createRpcServer(options.rpc ?? {}, {
    access: options.access,
    services: { ...recorded(services, handled), "gitaly_gossip.v1.ClusterService": cluster },
    logger: options.logger ?? silentLogger,
    metrics,
    limits,
    pipeline: testPipeline({ limits }),
    admitSshUser: async (user, address) => ({ user, address }),
    clock: systemClock,
    random: systemRandom,
    view: () => node.view,
    placementOf: options.placementOf ?? (() => defaultPlacement),
    spread: options.spreads ? new ReadSpread({ clock: systemClock, random: systemRandom }) : undefined,
    nodeName: name,
    storageNames: ["default"],
    state: () => node.state,
  });
  const { host, port } = await server.listen({ host: "127.0.0.1", port: options.port ?? 0 });
  return Object.assign(node, { name, server, address: `${host}:${port}`, handled });
}

function recorded(services: ServiceMap, handled: string[]): ServiceMap {
  const entries = Object.entries(services).map(([service, handlers]) => {
    const wrapped = Object.entries(handlers).map(([method, handler]) => {
      const run = handler as (request: never, call: never) => object;
      return [
        method,
        (request: never, call: never) => {
          handled.push(method);
          return run(request, call);
        },
      ] as const;
    });
    return [service, Object.fromEntries(wrapped)] as const;
  });
  return Object.fromEntries(entries) as ServiceMap;
}
