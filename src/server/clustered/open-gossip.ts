import { abortable, CodedError, startDeadline } from "../../base/index.ts";
import { gossipEncryption } from "../../cluster/index.ts";
import type { Config } from "../../config/index.ts";
import { type ClusterGuard, createMember, type LocalMember } from "../../gossip/index.ts";
import type { Metrics } from "../../observability/index.ts";
import { listenOnFree, type WantedAddress } from "../listeners/free-port.ts";
import type { NodeEndpointsOptions } from "../listeners/node-endpoints.ts";
import type { OwnHost } from "../listeners/own-host.ts";
import type { NodeParts } from "../node-parts.ts";

export interface OpenGossipOptions {
  readonly name: string;
  readonly config: Config;
  readonly wanted: WantedAddress;
  readonly avoidPorts: ReadonlySet<number>;
  readonly meta: Uint8Array;
}

export interface OpenGossipDeps extends Pick<NodeParts, "clock" | "random" | "logger" | "bindGossip"> {
  readonly metrics: Metrics;
  readonly guard: ClusterGuard;
  readonly ownHost: OwnHost;
  readonly resolve: (host: string) => Promise<readonly string[]>;
}

/** A gossip member that has joined nobody yet. */
export interface OpenedGossip extends Pick<NodeEndpointsOptions, "gossipHost" | "gossipPort" | "resolved"> {
  readonly member: LocalMember;
  readonly boundHost: string;
  readonly boundPort: number;
}

const resolveTimeoutMs = 15_000;

/** Binds the gossip port. Errors: `failed_precondition` if it is taken, or if `advertise_host` does not resolve. */
export async function openGossip(options: OpenGossipOptions, deps: OpenGossipDeps): Promise<OpenedGossip> {
  const { name, config, wanted, avoidPorts, meta } = options;
  const { cluster, advertiseHost, advertisePorts } = config;
  const { clock, random, logger, metrics, guard, ownHost } = deps;
  const resolved = advertiseHost === undefined ? [] : await resolveAdvertised(advertiseHost, deps);
  const transport = await listenOnFree("gossip", wanted, avoidPorts, (host, port) => deps.bindGossip({ host, port }));
  const bound = transport.address;
  const gossipHost = (chosen: string | undefined, named: readonly string[]) =>
    ownHost.gossipHostFor(bound.host, chosen, advertiseHost, named);
  const gossipPort = advertisePorts?.gossip ?? bound.port;
  try {
    const member = await createMember(
      {
        name,
        meta,
        bindHost: bound.host,
        bindPort: bound.port,
        advertiseHost: gossipHost(ownHost.chosen, resolved),
        advertisePort: gossipPort,
        preset: cluster.gossipPreset,
        label: cluster.label,
        ...gossipEncryption(cluster),
        ...(cluster.suspicionMultiplier === undefined ? {} : { suspicionMultiplier: cluster.suspicionMultiplier }),
        ...(cluster.suspicionMaxMultiplier === undefined ? {} : { suspicionMaxMultiplier: cluster.suspicionMaxMultiplier }),
        ...(cluster.probeIntervalMs === undefined ? {} : { probeIntervalMs: cluster.probeIntervalMs }),
        ...(cluster.probeTimeoutMs === undefined ? {} : { probeTimeoutMs: cluster.probeTimeoutMs }),
      },
      { clock, random, logger, metrics, guard, transport: async () => transport },
    );
    return { member, boundHost: bound.host, boundPort: bound.port, gossipHost, gossipPort, resolved };
  } catch (error) {
    await transport.close();
    throw error;
  }
}

async function resolveAdvertised(host: string, { clock, resolve }: OpenGossipDeps): Promise<readonly string[]> {
  using deadline = startDeadline(clock, resolveTimeoutMs);
  return await abortable(resolve(host), deadline.signal).catch((cause: unknown) => {
    const message = "advertise_host does not resolve; correct DNS or the hosts file, or use an IP address";
    throw new CodedError("failed_precondition", message, { host }, { cause });
  });
}
