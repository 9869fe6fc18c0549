import { type Clock, CodedError, hostPort, splitHostPort, startDeadline } from "../../base/index.ts";
import { isLoopback, isWildcard, type JoinAddress } from "../../config/index.ts";
import type { ListenerAddress } from "../../network/index.ts";
import { isGone, type MemberInfo, type MemberView } from "../../routing/index.ts";
import type { Membership } from "../membership/membership.ts";
import { loopbackRemedy } from "../reachability/explain-failure.ts";
import type { OwnEndpoints } from "../reachability/inbound-test.ts";
import type { PeerMonitor } from "../reachability/peer-monitor.ts";
import type { PeerResponse, SeedAddress } from "./query-peers.ts";

export interface JoinSeedDeps {
  readonly clock: Clock;
  readonly own: OwnEndpoints;
  readonly view: () => MemberView;
  readonly membership: Pick<Membership, "join">;
  readonly monitor: Pick<PeerMonitor, "verifySeed" | "hasFailuresWith">;
}

/** Where this node's listeners are bound, by the scheme of a join address. */
export type BoundSchemes = Readonly<Record<JoinAddress["scheme"], ListenerAddress | undefined>>;

const gossipJoinTimeoutMs = 5000;

/** Verifies the paths between this node and one that responded to a join address, then joins it. See `JoinLoopDeps.join`. */
export async function joinSeed(response: PeerResponse, deps: JoinSeedDeps, signal: AbortSignal): Promise<boolean> {
  const { clock, own, view, membership, monitor } = deps;
  checkNotOnLoopback(response, own);
  const verify = () => monitor.verifySeed(response.endpoints, response.via, signal);
  // Version 0.1.0 adds gossip to its response to a ping, which would bypass the join's check of this node's name.
  const verifiesFirst = response.endpoints.supportsProbe === true;
  if (verifiesFirst && !(await verify())) return false;
  using deadline = startDeadline(clock, gossipJoinTimeoutMs, signal);
  await membership.join(response.gossipAddresses, deadline.signal).catch((error: unknown) => {
    signal.throwIfAborted();
    if (CodedError.is(error, "failed_precondition") || CodedError.is(error, "cluster_mismatch")) throw error;
  });
  // A join also succeeds if the address leads to another member, or to this node.
  if (isMember(response, view())) return true;
  if (!verifiesFirst) await verify();
  if (monitor.hasFailuresWith(response.node)) return false;
  const message = `${response.node} does not take part in gossip at ${response.endpoints.gossipAddress}; check cluster.encryption_keys, cluster.label and its advertise_host`;
  throw new CodedError("node_unavailable", message);
}

/** Errors: `node_unavailable` if this node gossips on loopback and the responding node is on another host. */
export function checkNotOnLoopback({ via }: PeerResponse, own: OwnEndpoints): void {
  const { host = "" } = splitHostPort(own.current.gossipAddress) ?? {};
  if (!isLoopback(host) || own.isLocal(via.host)) return;
  throw new CodedError("node_unavailable", `other hosts cannot reach this node at ${host}, where it gossips: ${loopbackRemedy}`);
}

/** Whether the response comes from this node or a live member. Another node with the same name does not count. */
export function isMember({ node, endpoints }: PeerResponse, view: MemberView): boolean {
  return liveMembers(view).some(({ name, gossipAddress }) => name === node && gossipAddress === endpoints.gossipAddress);
}

/** Whether an address behind a join target is that of a live member. */
export function isMemberAddress({ scheme }: JoinAddress, { host, port }: SeedAddress, view: MemberView): boolean {
  return liveMembers(view).some(({ grpcAddress, gossipAddress }) => {
    if (scheme === "gossip") return gossipAddress === hostPort(host, port);
    // The gRPC address may have a host name. The gossip address has the IP address.
    const grpc = splitHostPort(grpcAddress);
    return grpc?.port === port && (grpc.host === host || splitHostPort(gossipAddress)?.host === host);
  });
}

/** Whether an address behind a join target leads to one of this node's own listeners. */
export function isOwnAddress({ scheme }: JoinAddress, { host, port }: SeedAddress, bound: BoundSchemes, own: OwnEndpoints): boolean {
  const listener = bound[scheme];
  return listener?.port === port && (listener.host === host || (isWildcard(listener.host) && own.isLocal(host)));
}

function liveMembers({ members }: MemberView): readonly MemberInfo[] {
  return members.filter(({ status }) => !isGone(status));
}
