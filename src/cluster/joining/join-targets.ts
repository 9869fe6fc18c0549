import { type Config, isLoopback, isWildcard, type JoinAddress } from "../../config/index.ts";
import type { PersistedPorts } from "../state/persisted-addresses.ts";

/**
 * The join addresses without those of this node itself, so that all nodes can share one configuration that lists every node. An address
 * is this node's own if it is the bound or the advertised one of a listener, with the configured port or that of the last start.
 */
export function joinTargets(config: Config, persisted: PersistedPorts | undefined): readonly JoinAddress[] {
  const { advertiseHost, advertisePorts = {}, grpcOverTls } = config;
  return config.joinAddrs.filter(({ scheme, host, port }) => {
    const wanted = { gossip: config.gossip, grpc: config.grpc, grpcs: grpcOverTls }[scheme];
    if (!wanted) return true;
    const persistedPort = { gossip: persisted?.gossip, grpc: persisted?.grpc, grpcs: undefined }[scheme];
    const boundPort = wanted.explicit && wanted.port !== 0 ? wanted.port : persistedPort;
    const mappedPort = { gossip: advertisePorts.gossip, grpc: grpcOverTls ? undefined : advertisePorts.grpc, grpcs: advertisePorts.grpc }[
      scheme
    ];
    const isBound = port === boundPort && leadsTo(host, wanted.host);
    const isAdvertised = port === (mappedPort ?? boundPort) && host === advertiseHost;
    return !isBound && !isAdvertised;
  });
}

/** Whether a connection to `host` arrives at a listener on `bound`. Each address of 127.0.0.0/8 is a host of its own. */
function leadsTo(host: string, bound: string): boolean {
  const isLocalhost = (name: string, other: string) => name.toLowerCase() === "localhost" && ["127.0.0.1", "::1"].includes(other);
  return host === bound || isLocalhost(host, bound) || isLocalhost(bound, host) || (isWildcard(bound) && isLoopback(host));
}

/**
 * Ports that no listener may pick automatically: those of this host in the join addresses, because peers will use them, and those
 * configured for the TLS listeners.
 */
export function reservedPorts({ grpcOverTls, https }: Config, targets: readonly JoinAddress[]): ReadonlySet<number> {
  const own = [grpcOverTls, https].flatMap((address) => (address?.explicit ? [address.port] : []));
  return new Set([...targets.filter(({ host }) => isLoopback(host)).map(({ port }) => port), ...own]);
}
