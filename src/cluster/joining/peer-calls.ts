import dns, { lookup } from "node:dns/promises";
import { CodedError, defaultStorageName, hostPort, neverAborted, randomHex, SingleFlight } from "../../base/index.ts";
import { type Config, isLoopback } from "../../config/index.ts";
import { bindUdpTcp, createMember } from "../../gossip/index.ts";
import type { BootstrapResponse__Output } from "../../proto/gen/gitaly_gossip/v1/BootstrapResponse.ts";
import { gossipEncryption } from "../membership/gossip-encryption.ts";
import { clusterIdCodec, decodeNodeMeta } from "../membership/node-meta.ts";
import { type GrpcPeer, grpcPeerOf, isAuthError, type PeerCredentials, peerClient } from "../peer-client.ts";
import { explainCause } from "../reachability/explain-failure.ts";
import type { Path } from "../reachability/paths.ts";
import { testConnection } from "../reachability/peer-network.ts";
import { endpointsOf } from "../reachability/probe-messages.ts";
import { clusterFactsOf } from "../state/cluster-file.ts";
import type { PeerResponse, QueryPeersDeps } from "./query-peers.ts";

interface PeerCallsOptions extends PeerCredentials {
  readonly self: string;
  readonly cluster: Config["cluster"];
}

/** The network calls of a node that joins. */
export function peerCalls(options: PeerCallsOptions, deps: Pick<QueryPeersDeps, "clock" | "random" | "logger">): QueryPeersDeps {
  return {
    ...deps,
    resolve: sharedLookups(),
    resolveServices: (name) => dns.resolveSrv(name),
    bootstrap: async (peer, signal, storeProbe = "") => {
      await checkConnection(peer, "grpc", signal);
      await using client = peerClient(peer, options);
      const response = await client.cluster.bootstrap({ node: options.self, storeProbe }, { signal }).catch((error: unknown) => {
        throw explained(error, peer);
      });
      return toPeerResponse(response, peer);
    },
    gossipMembers: async (host, port, signal) => {
      await checkConnection({ host, port }, "gossip_tcp", signal);
      // A temporary member sends the query, so that this node's own member merges nothing of the response.
      const member = await createMember(
        {
          name: `query-${randomHex(deps.random, 8)}`,
          bindHost: host.includes(":") ? "::" : "0.0.0.0",
          bindPort: 0,
          label: options.cluster.label,
          ...gossipEncryption(options.cluster),
        },
        { clock: deps.clock, random: deps.random, transport: (bind) => bindUdpTcp(bind, deps) },
      );
      try {
        const { members } = await member.queryMembers({ host, port }, signal);
        return members.flatMap(({ meta, state, ...at }) => {
          const node = state === "alive" ? decodeNodeMeta(meta) : undefined;
          if (!node) return [];
          const identity = { name: at.name, gossipAddress: hostPort(at.host, at.port), metaId: clusterIdCodec.metaIdOfMeta(meta) };
          return [{ ...grpcPeerOf(node), identity, isSender: at.host === host && at.port === port }];
        });
      } finally {
        await member.destroy();
      }
    },
  };
}

/** The gRPC client does not report why a connection fails. Errors: `node_unavailable` with the cause and its remedy. */
async function checkConnection({ host, port }: Pick<GrpcPeer, "host" | "port">, path: Path, signal: AbortSignal): Promise<void> {
  const cause = await testConnection(host, port, signal);
  if (cause === "ok") return;
  const mayListenOnLoopback = cause === "refused" && !isLoopback(host);
  throw new CodedError("node_unavailable", explainCause(hostPort(host, port), { path, cause }), { mayListenOnLoopback });
}

function toPeerResponse(response: BootstrapResponse__Output, via: GrpcPeer): PeerResponse {
  const { node, gossipAddresses, replicasUndecided, hashSeedUndecided } = response;
  const { originId, sourceId, movedFrom, databaseId, isFenced, isProvisional } = response;
  const facts = clusterFactsOf({ ...response, replicas: Math.max(1, response.replicas) });
  const grpcAddress = hostPort(via.host, via.port);
  const older = { name: node, grpcAddress, grpcTls: via.tls, httpUrl: "", gossipAddress: gossipAddresses[0] ?? "" };
  return {
    ...facts,
    node,
    storageName: response.storageName || defaultStorageName,
    gossipAddresses,
    decidedRing: {
      replicas: replicasUndecided ? undefined : facts.replicas,
      hashSeed: hashSeedUndecided ? undefined : BigInt(facts.hashSeed),
    },
    endpoints: endpointsOf(response.endpoints) ?? older,
    lacksStoreProbe: response.lacksStoreProbe,
    hasStoreProbe: response.hasStoreProbe,
    lineage: originId === "" ? undefined : { originId, sourceId, movedFrom, databaseId, isFenced, isProvisional },
    via,
  };
}

/** Rewords the error of a request to a port that accepts connections, for the operator of a joining node. */
function explained(error: unknown, { host, port }: GrpcPeer): unknown {
  if (isAuthError(error)) {
    const message =
      error.code === "unauthenticated"
        ? "the cluster asks for a token; give this node the same auth.token"
        : "the cluster refuses this node's auth.token; it is another one, or the clocks differ by more than 30 seconds";
    return new CodedError(error.code, message, { address: error.fields["address"], answer: error.message }, { cause: error });
  }
  const isFromNode = CodedError.is(error) && ("node" in error.fields || "tls" in error.fields);
  if (isFromNode) return error;
  const message = `${explainCause(hostPort(host, port), { path: "grpc", cause: "no_response" })}; a join address names the gRPC port`;
  return new CodedError("node_unavailable", message, {}, { cause: error });
}

/**
 * Returns a function that resolves a host name to all its addresses. Concurrent lookups of a name share one call: a lookup cannot be
 * cancelled and holds a thread of the pool, so retries would pile up while the name server is down.
 */
function sharedLookups(): (host: string) => Promise<readonly string[]> {
  const flights = new SingleFlight<readonly string[]>();
  return (host) => flights.run(host, neverAborted, async () => (await lookup(host, { all: true })).map(({ address }) => address));
}
