import { startDeadline } from "../../base/index.ts";
import type { GossipAddress } from "../../gossip/index.ts";
import type { ProbeRequest } from "../../proto/gen/gitaly_gossip/v1/ProbeRequest.ts";
import type { StoreWatch } from "../health/store-watch.ts";
import type { GrpcPeer } from "../peer-client.ts";
import type { InboundTest, OwnEndpoints } from "./inbound-test.ts";
import { PathHealth } from "./path-health.ts";
import { addressOf, pathTimeoutMs } from "./paths.ts";
import type { Peer } from "./peer.ts";
import { endpointsMessage } from "./probe-messages.ts";
import { type TestPathsDeps, testPaths } from "./test-paths.ts";

export interface PeerCheckDeps extends TestPathsDeps {
  readonly clusterId: string;
  readonly own: Pick<OwnEndpoints, "current" | "isLocal">;
  readonly inbound: Pick<InboundTest, "run">;
  readonly store: Pick<StoreWatch, "reachesNow">;
  /** The members that other nodes should check too. */
  readonly suspects: readonly string[];
  /** Exchanges gossip state over TCP. */
  readonly pushPull: (to: GossipAddress, signal: AbortSignal) => Promise<void>;
}

/** A joiner gets this long to join by itself. */
const joinGraceMs = 2000;

/** Tests the paths to a peer, and those from it if they are in doubt, and records the results. Rejects only if `signal` aborts. */
export async function checkPeer(peer: Peer, deps: PeerCheckDeps, signal: AbortSignal): Promise<void> {
  const { clock, own } = deps;
  if (peer.inboundTo !== own.current) peer.inbound = undefined;
  const isInboundInDoubt = !peer.inbound || peer.inbound.isSuspect || peer.report?.suspects.includes(own.current.name);
  const to = isInboundInDoubt ? grpcPeer(peer) : undefined;
  const startedMs = clock.monotonic();
  const [{ results, report }, dialed] = await Promise.all([
    testPaths(peer.endpoints, probeRequest(deps), deps, signal),
    to && deps.inbound.run(to, peer.host, signal),
  ]);
  // Both directions change together. Otherwise the end of a fault in both would look like a fault in one.
  const nowMs = clock.monotonic();
  peer.outbound.record(results, nowMs, peer.isRumored);
  if (to) peer.inbound = dialed && (peer.inbound ?? new PathHealth());
  if (dialed) peer.inboundTo = own.current;
  // A dial-back follows a first contact or the peer's own failed test.
  if (dialed) peer.inbound?.record(dialed, nowMs, true);
  peer.isRumored = false;
  peer.report = report;
  peer.reportAtMs = startedMs;
  if (peer.role !== "member" && report?.clusterId === deps.clusterId) peer.lastSeenAtMs = nowMs;
  await Promise.all([notify(peer, deps, signal), synchronize(peer, deps, signal)]);
}

/**
 * Notifies a peer of what it cannot find out by itself: that the store is up although it cannot reach it, or that this node tries to join
 * although the peer's advertised address does not work.
 */
async function notify(peer: Peer, deps: PeerCheckDeps, signal: AbortSignal): Promise<void> {
  const to = grpcPeer(peer);
  const storeReached = peer.report?.storeFailing === true && (await deps.store.reachesNow(signal));
  if (!to || !(storeReached || (peer.role === "seed" && !peer.report))) return;
  using deadline = startDeadline(deps.clock, pathTimeoutMs, signal);
  // The next check repeats it.
  await deps.network.probe(to, { ...probeRequest(deps), storeReached }, deadline.signal).catch(() => {});
}

/** Gossips over TCP where UDP does not carry state changes, and with a node that runs but is missing from the view. */
async function synchronize(peer: Peer, { clock, clusterId, pushPull }: PeerCheckDeps, signal: AbortSignal): Promise<void> {
  const to = addressOf(peer.endpoints, "gossip_tcp");
  const lacksUdp = [...peer.outbound.failures, ...(peer.inbound?.failures ?? [])].some(({ path }) => path === "gossip_udp");
  const isMissing = peer.report?.clusterId === clusterId && clock.monotonic() - peer.roleSinceMs >= joinGraceMs;
  // The join loop joins a seed, because only a join detects that another node has this node's name.
  const isNeeded = peer.role === "member" ? lacksUdp : peer.role !== "seed" && isMissing && !isCutOff(peer);
  if (!to || !isNeeded || !peer.outbound.works("gossip_tcp")) return;
  using deadline = startDeadline(clock, pathTimeoutMs, signal);
  await pushPull(to, deadline.signal).catch(() => {});
}

/** Whether the peer cannot gossip to this node at all. As a member, this node would flap between failed and alive. */
export function isCutOff({ inbound }: Peer): boolean {
  return inbound?.failures.filter(({ path }) => path === "gossip_tcp" || path === "gossip_udp").length === 2;
}

function probeRequest({ own, clusterId, suspects }: PeerCheckDeps): ProbeRequest {
  return { caller: endpointsMessage(own.current), clusterId, suspects: [...suspects] };
}

/** Undefined for a peer that does not implement the requests. */
function grpcPeer({ endpoints, via, role }: Peer): GrpcPeer | undefined {
  const advertised = addressOf(endpoints, "grpc");
  if (!endpoints.supportsProbe || !advertised) return undefined;
  return role === "seed" && via ? via : { ...advertised, tls: endpoints.grpcTls };
}
