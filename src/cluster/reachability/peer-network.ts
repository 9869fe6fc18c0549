import type { GossipAddress, PingOptions } from "../../gossip/index.ts";
import type { ProbeRequest } from "../../proto/gen/gitaly_gossip/v1/ProbeRequest.ts";
import type { ProbeResponse__Output } from "../../proto/gen/gitaly_gossip/v1/ProbeResponse.ts";
import { type GrpcPeer, type PeerCredentials, peerClient } from "../peer-client.ts";
import { type Cause, type Endpoints, type PathResults, pathTimeoutMs } from "./paths.ts";
import { endpointsMessage, resultsOf } from "./probe-messages.ts";
import { testConnection } from "./test-connection.ts";

/** What tests of the paths between nodes send. Each request uses a new connection, because a firewall may still pass established ones. */
export interface PeerNetwork {
  /** All addresses of a host name. */
  resolve(host: string): Promise<readonly string[]>;
  /** Opens a TCP connection and closes it. Never rejects. */
  connect(host: string, port: number, signal: AbortSignal): Promise<"ok" | Cause>;
  /** Whether a gossip member acknowledges a ping. */
  ping(to: GossipAddress, options: PingOptions): Promise<boolean>;
  /** `ClusterService.Probe`. */
  probe(peer: GrpcPeer, request: ProbeRequest, signal: AbortSignal): Promise<ProbeResponse__Output>;
  /** `ClusterService.DialBack`: has the peer test the paths to `own`. */
  dialBack(peer: GrpcPeer, own: Endpoints, signal: AbortSignal): Promise<PathResults>;
}

/** The real network. */
export function peerNetwork(credentials: PeerCredentials, { resolve, ping }: Pick<PeerNetwork, "resolve" | "ping">): PeerNetwork {
  return {
    resolve,
    ping,
    connect: testConnection,
    probe: async (peer, request, signal) => {
      await using client = peerClient(peer, credentials, pathTimeoutMs);
      return await client.cluster.probe(request, { signal });
    },
    dialBack: async (peer, own, signal) => {
      await using client = peerClient(peer, credentials, pathTimeoutMs);
      return resultsOf(await client.cluster.dialBack({ endpoints: endpointsMessage(own) }, { signal }));
    },
  };
}
