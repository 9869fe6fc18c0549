import { abortable, type Clock, CodedError, errnoOf, type Random, shuffle, startDeadline } from "../../base/index.ts";
import type { JoinAddress } from "../../config/index.ts";
import type { Logger } from "../../observability/index.ts";
import type { DecidedRing } from "../membership/ring-settings.ts";
import { type GrpcPeer, isAuthError, parsePeerAddress } from "../peer-client.ts";
import { loopbackRemedy } from "../reachability/explain-failure.ts";
import type { Endpoints } from "../reachability/paths.ts";
import type { ClusterFacts } from "../state/cluster-file.ts";

/** A member's response to a node that wants to join. */
export interface PeerResponse extends ClusterFacts {
  readonly node: string;
  readonly storageName: string;
  /** HOST:PORT of live gossip members, the responding one first. */
  readonly gossipAddresses: readonly string[];
  /** Those of its ring settings that are more than a provisional default. */
  readonly decidedRing: DecidedRing;
  /** What it advertises. For version 0.1.0, which does not report that, the gRPC address at which it responded. */
  readonly endpoints: Endpoints;
  /** Whether its store lacks the object that the request named. */
  readonly lacksStoreProbe?: boolean;
  /** Whether it has read that object. */
  readonly hasStoreProbe?: boolean;
  /** Undefined for an earlier version. */
  readonly lineage?: StoreLineage | undefined;
  /** Where it responded. */
  readonly via: GrpcPeer;
}

/** How a node's store relates to other copies. See `BootstrapResponse`. */
export interface StoreLineage {
  readonly originId: string;
  readonly sourceId: string;
  readonly movedFrom: readonly string[];
  readonly databaseId: string;
  readonly isFenced: boolean;
  readonly isProvisional: boolean;
}

/** One address behind a join address. */
export interface SeedAddress {
  /** An IP address. */
  readonly host: string;
  readonly port: number;
  /** The host name that led to it. */
  readonly name: string;
}

/** A DNS SRV record. */
interface ServiceRecord {
  readonly name: string;
  readonly port: number;
  /** Lower values are preferred. */
  readonly priority: number;
}

export interface QueryPeersDeps {
  readonly clock: Clock;
  readonly random: Random;
  readonly logger: Logger;
  /** All addresses of a host name; literal addresses come back as they are. */
  readonly resolve: (host: string) => Promise<readonly string[]>;
  /** The DNS service records (SRV) of a name. */
  readonly resolveServices: (name: string) => Promise<readonly ServiceRecord[]>;
  /** `ClusterService.Bootstrap` of one member. Errors: also `unauthenticated`, `permission_denied`. */
  readonly bootstrap: (peer: GrpcPeer, signal: AbortSignal, storeProbe?: string) => Promise<PeerResponse>;
  /** The members that the member at a gossip address knows. This node joins none of them. */
  readonly gossipMembers: (host: string, port: number, signal: AbortSignal) => Promise<readonly ListedPeer[]>;
}

/** A member in the view of another. */
interface ListedPeer extends GrpcPeer {
  /** It is the one that sent the view, so it is known to run. */
  readonly isSender?: boolean;
  readonly identity?: MemberIdentity;
}

/** What gossip says about a member, which takes no token. */
interface MemberIdentity {
  readonly name: string;
  readonly gossipAddress: string;
  /** The form of its cluster's id that fits into metadata. */
  readonly metaId: string;
}

/** A member that gossip listed has refused this node's token. */
export class TokenRefusal extends CodedError {
  readonly member: MemberIdentity;

  constructor(member: MemberIdentity, cause: CodedError) {
    super(cause.code, cause.message, cause.fields, { cause });
    this.member = member;
  }
}

/** What a node that runs says about one that refuses its token. Either of them may have the wrong one. */
export const otherToken = "has another auth.token, or a clock that differs by more than 30 seconds";

/** Maximum addresses tried for one name. */
export const maxAddressesPerTarget = 5;
const responseTimeoutMs = 2000;
const resolveTimeoutMs = 6000;
/** Maximum SRV records resolved at a time. */
const maxServiceRecords = 16;

/** A remembered gossip address, HOST:PORT, as a target. */
export function gossipTarget(text: string): JoinAddress {
  return { scheme: "gossip", ...parsePeerAddress(text), text };
}

/**
 * Queries the members behind one join target: the addresses of its name in turn, at most five, until one responds.
 * Errors: those of the last address; `node_unavailable` if the name has no address.
 */
export async function queryPeer(target: JoinAddress, deps: QueryPeersDeps, signal: AbortSignal): Promise<PeerResponse> {
  let failure: unknown;
  for (const address of (await resolveTarget(target, deps, signal)).slice(0, maxAddressesPerTarget)) {
    try {
      return await queryAddress(target, address, deps, signal);
    } catch (error) {
      if (signal.aborted) throw error;
      failure = error;
    }
  }
  throw failure;
}

/** Queries the member at one address of a join target. Errors: those of the request. */
export async function queryAddress(
  target: JoinAddress,
  address: SeedAddress,
  deps: QueryPeersDeps,
  signal: AbortSignal,
): Promise<PeerResponse> {
  using deadline = startDeadline(deps.clock, responseTimeoutMs, signal);
  if (target.scheme !== "gossip") return await deps.bootstrap({ ...address, tls: target.scheme === "grpcs" }, deadline.signal);
  return await queryMembers(await deps.gossipMembers(address.host, address.port, deadline.signal), deps, deadline.signal);
}

/** The addresses behind a join target, in random order; preferred service records first. Errors: `node_unavailable` if there is none. */
export async function resolveTarget(target: JoinAddress, deps: QueryPeersDeps, signal: AbortSignal): Promise<readonly SeedAddress[]> {
  using deadline = startDeadline(deps.clock, resolveTimeoutMs, signal);
  let reason = "no addresses";
  const addresses = await abortable(addressesOf(target, deps), deadline.signal).catch((error: unknown) => {
    signal.throwIfAborted();
    reason = deadline.signal.aborted ? "the name server does not respond" : (errnoOf(error) ?? reason);
    return [];
  });
  if (addresses.length > 0) return addresses;
  const message = `the host name does not resolve (${reason}); correct DNS or the hosts file, or use an IP address`;
  throw new CodedError("node_unavailable", message, { target: target.text });
}

/** Matches an SRV name, for example `_grpc._tcp.gitaly.example.com`. */
const serviceName = /^_[^.]+\._(?:tcp|udp)\./i;

async function addressesOf({ host, port }: JoinAddress, deps: QueryPeersDeps): Promise<SeedAddress[]> {
  const resolve = async (at: { readonly name: string; readonly port: number }) =>
    shuffle(deps.random, [...(await deps.resolve(at.name))]).map((address) => ({ host: address, port: at.port, name: at.name }));
  if (!serviceName.test(host)) return await resolve({ name: host, port });
  const services = shuffle(deps.random, [...(await deps.resolveServices(host))]).sort((a, b) => a.priority - b.priority);
  const found = await Promise.allSettled(services.slice(0, maxServiceRecords).map(resolve));
  // A node that has just gone may still be listed, without an address.
  return found.flatMap((result) => (result.status === "fulfilled" ? result.value.slice(0, 1) : []));
}

/** Explains to operators why a join target cannot be joined. */
export function explainJoinFailure(target: JoinAddress, error: unknown): string {
  const message = error instanceof Error ? error.message : String(error);
  const { tls, theirs, ours } = CodedError.is(error) ? error.fields : {};
  const ids = theirs === undefined ? "" : ` (its cluster id is ${String(theirs)}, this node's ${String(ours)})`;
  return `${target.text}: ${message}${tls === undefined ? "" : `: ${String(tls)}`}${ids}`;
}

/** The membership problem for a join target, in `gitaly status` and `gitaly check`. */
export function cannotJoin(target: JoinAddress, error: unknown): string {
  if (CodedError.is(error, "permission_denied")) return `cannot join ${target.text}: the node there ${otherToken}`;
  return `cannot join ${explainJoinFailure(target, error)}`;
}

/** What to append to the explanation of this error on a node that has never been in a cluster; "" if nothing. */
export function setupHint(error: unknown): string {
  return CodedError.is(error) && error.fields["mayListenOnLoopback"] === true ? ` (${loopbackRemedy})` : "";
}

/** Errors: `cluster_mismatch` with both ids if the response comes from another cluster. */
export function checkCluster(response: PeerResponse, target: JoinAddress, clusterId: string): void {
  if (response.clusterId !== clusterId) throw otherCluster(response, target, clusterId);
}

function otherCluster(response: PeerResponse, target: JoinAddress, clusterId: string): CodedError {
  return new CodedError("cluster_mismatch", "the join address belongs to another cluster; give all nodes the same object_storage.url", {
    target: target.text,
    theirs: response.clusterId,
    ours: clusterId,
  });
}

/** The outcome of one request to each join target. */
export interface FirstContact {
  /** The response of the first target in the list that responded; undefined if none did. */
  readonly response: PeerResponse | undefined;
  readonly errors: ReadonlyMap<JoinAddress, unknown>;
}

/**
 * Queries all targets in parallel, each one once. `isTolerated` says whether the node may start although a target has this response from
 * another cluster. Errors: `cluster_mismatch` if not; `unauthenticated` or `permission_denied` if no target responds and one rejects this
 * node's token.
 */
export async function queryOnce(
  targets: readonly JoinAddress[],
  clusterId: string,
  deps: QueryPeersDeps & { readonly isTolerated?: (other: PeerResponse, hasMember: boolean) => boolean },
  signal: AbortSignal,
): Promise<FirstContact> {
  const errors = new Map<JoinAddress, unknown>();
  const query = (target: JoinAddress) =>
    queryPeer(target, deps, signal).catch((error: unknown) => {
      signal.throwIfAborted();
      errors.set(target, error);
      return undefined;
    });
  const responses = await Promise.all(targets.map(async (target) => ({ target, found: await query(target) })));
  const response = responses.find(({ found }) => found?.clusterId === clusterId)?.found;
  for (const { target, found } of responses) {
    if (!found || found.clusterId === clusterId) continue;
    if (!deps.isTolerated?.(found, response !== undefined)) throw otherCluster(found, target, clusterId);
    errors.set(target, otherCluster(found, target, clusterId));
  }
  const refusal = [...errors.values()].find(isAuthError);
  if (!response && refusal) throw refusal;
  return { response, errors };
}

/** Queries up to five of these members until one responds. Errors: the first refusal of the token, or else those of the last one. */
export async function queryMembers(peers: readonly ListedPeer[], deps: QueryPeersDeps, signal: AbortSignal): Promise<PeerResponse> {
  let failure: unknown = new CodedError("node_unavailable", "the member at the gossip address knows no node that serves repositories");
  const ordered = shuffle(deps.random, [...peers]).sort((a, b) => Number(b.isSender === true) - Number(a.isSender === true));
  for (const peer of ordered.slice(0, maxAddressesPerTarget)) {
    try {
      return await deps.bootstrap(peer, signal);
    } catch (error) {
      if (!isAuthError(failure)) failure = isAuthError(error) && peer.identity ? new TokenRefusal(peer.identity, error) : error;
    }
  }
  throw failure;
}
