import { backgroundClock, hostPortOf, ProcessKeepAlive, splitHostPort, startDeadline, systemClock, systemRandom } from "../base/index.ts";
import { noMetrics, silentLogger } from "../observability/index.ts";
import { checkOptions } from "./check-options.ts";
import type { DiscoveryLoop } from "./discovery/discovery-loop.ts";
import { prepareDiscovery } from "./discovery/start-discovery.ts";
import { checkDriverInternals } from "./hosts/driver-internals.ts";
import type { HostOptions, NewConnections } from "./hosts/host.ts";
import { HostMonitor, type HostMonitorOptions } from "./hosts/host-monitor.ts";
import { listServers } from "./hosts/listed-server.ts";
import { MonitorLog } from "./hosts/monitor-log.ts";
import { checkDriverTakes } from "./hosts/role-client.ts";
import { LoadBalancer } from "./load-balancer.ts";
import { defaultLoadBalancerOptions, type LoadBalancerDeps, type LoadBalancerOptions, type SharedStickingOptions } from "./options.ts";
import type { OverloadOptions } from "./overload/overload-options.ts";
import { parserLoaded } from "./parser.ts";
import { PositionTokens } from "./sticking/position-tokens.ts";
import { Switches } from "./switches.ts";

/** Options as a caller passes them. Only `primary` is required. */
export type GivenLoadBalancerOptions = Partial<Omit<LoadBalancerOptions, "sticking" | "overload" | "primary">> &
  Pick<LoadBalancerOptions, "primary"> & {
    readonly sticking?: Partial<SharedStickingOptions>;
    readonly overload?: Partial<OverloadOptions>;
  };

// Time limit for the first check of servers that discovery has found.
const firstCheckMs = 1000;

/**
 * Creates a load balancer. Waits up to two seconds for discovery and about one second for the first check of the
 * servers. A database that is down shows in the calls that need it. Errors: `bad_config`.
 */
export async function createLoadBalancer(given: GivenLoadBalancerOptions, some: Partial<LoadBalancerDeps> = {}): Promise<LoadBalancer> {
  const options: LoadBalancerOptions = {
    ...defaultLoadBalancerOptions,
    ...given,
    queueTimeoutMs: given.queueTimeoutMs ?? given.connectTimeoutMs ?? defaultLoadBalancerOptions.queueTimeoutMs,
    sticking: { ...defaultLoadBalancerOptions.sticking, ...given.sticking },
    overload: { ...defaultLoadBalancerOptions.overload, ...given.overload },
  };
  const deps: LoadBalancerDeps = { clock: systemClock, random: systemRandom, logger: silentLogger, metrics: noMetrics, ...some };
  const { secret, audience, expirationMs } = options.sticking;
  // All options are checked before anything is opened.
  checkOptions(options);
  checkDriverInternals();
  const tokens = secret === undefined ? undefined : new PositionTokens({ secret, audience, expirationMs }, deps);
  const servers = listServers(options.primary, options.replicas);
  for (const { address } of servers) checkDriverTakes(address);
  const { port = 5432 } = splitHostPort(hostPortOf(servers[0]?.address.name ?? "")) ?? {};
  // Checks and lookups go on for as long as the program does, but do not keep it alive.
  const background = { ...deps, clock: backgroundClock(deps.clock) };
  using hold = new ProcessKeepAlive();
  hold.ref();
  const prepared = options.discovery && prepareDiscovery(options.discovery, port, background);
  let discovery: DiscoveryLoop | undefined;
  const { switches: settings, processRole } = options;
  const switches = settings instanceof Switches ? settings : new Switches(settings, processRole);
  const newConnections: NewConnections = new Set();
  const monitor = new HostMonitor(servers, watched(options, switches), {
    ...background,
    newConnections,
    log: new MonitorLog(deps),
    onTrouble: () => discovery?.refreshSoon(),
  });
  discovery = prepared?.start({
    apply: (found, authority) => monitor.setFound(found, authority),
    isUsable: (name) => monitor.hosts.snapshot.replicas.some((one) => one.usable && hostPortOf(one.host.name) === name),
  });
  await Promise.all([monitor.ready, discovery?.ready, parserLoaded()]);
  if (discovery) {
    using patience = startDeadline(deps.clock, firstCheckMs);
    await monitor.hosts.allChecked(patience.signal).catch(() => {});
  }
  return new LoadBalancer(options, { ...deps, monitor, discovery, switches, tokens, newConnections });
}

/** The options, with the current values of the switches. */
function watched(options: LoadBalancerOptions, switches: Switches): HostMonitorOptions & HostOptions {
  return {
    ...options,
    get useNewLoadBalancerQuery() {
      return switches.useNewLoadBalancerQuery;
    },
    get ignoreReplicationLagTime() {
      return switches.ignoreReplicationLagTime;
    },
    get forceReleaseHosts() {
      return switches.forceReleaseHosts;
    },
    get doubleReplicationLagTime() {
      return switches.doubleReplicationLagTime;
    },
  };
}
