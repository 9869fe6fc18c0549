import { once } from "node:events";
import { connect } from "node:net";
import { errnoOf } from "../../base/index.ts";
import type { GossipAddress, PingOptions } from "../../gossip/index.ts";
import type { ProbeRequest } from "../../proto/gen/gitaly_gossip/v1/ProbeRequest.ts";
import type { ProbeResponse__Output } from "../../proto/gen/gitaly_gossip/v1/ProbeResponse.ts";
import { type GrpcPeer, type PeerCredentials, peerClient } from "../peer-client.ts";
import { type Cause, type Endpoints, type PathResults, pathTimeoutMs } from "./paths.ts";
import { endpointsMessage, resultsOf } from "./probe-messages.ts";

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

/** Opens a TCP connection and closes it. An abort of the signal is a timeout. Never rejects. */
export async function testConnection(host: string, port: number, signal: AbortSignal): Promise<"ok" | Cause> {
  if (!(port >= 1 && port <= 65_535)) return "refused";
  const socket = connect({ host, port, autoSelectFamily: true });
  try {
    await once(socket, "connect", { signal });
    return "ok";
  } catch (error) {
    return signal.aborted ? "timeout" : causeOf(error);
  } finally {
    socket.on("error", () => {}).destroy();
  }
}

function causeOf(error: unknown): Cause {
  const errno = errnoOf(error instanceof AggregateError ? error.errors.at(-1) : error);
  if (errno === "ECONNREFUSED" || errno === "ECONNRESET") return "refused";
  if (errno === "ETIMEDOUT") return "timeout";
  return errno === "ENOTFOUND" || errno?.startsWith("EAI_") ? "dns" : "no_route";
}
