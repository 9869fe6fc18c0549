import type { DbMetrics } from "./db-metrics.ts";
import type { HostMonitor } from "./hosts/host-monitor.ts";
import type { LoadBalancerDeps, LoadBalancerOptions } from "./options.ts";
import { PrimaryGate } from "./overload/primary-gate.ts";

/** Undefined if no server but the primary serves reads. */
export function primaryGateOf(
  options: LoadBalancerOptions,
  { shed }: DbMetrics,
  deps: LoadBalancerDeps & { readonly monitor: HostMonitor; readonly discovery: object | undefined },
): PrimaryGate | undefined {
  const { servers, hosts } = deps.monitor;
  if (!deps.discovery && servers.filter(({ listed }) => listed.reads !== "never").length < 2) return undefined;
  const { poolSize, queueTimeoutMs, maxQueuedPerServer, overload } = options;
  const strained = () => (hosts.snapshot.primary?.host.outstanding ?? 0) > poolSize;
  return new PrimaryGate({ ...overload, poolSize, queueTimeoutMs, maxQueuedPerServer }, { ...deps, shed, strained });
}
