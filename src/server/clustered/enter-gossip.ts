import { CodedError, packageVersion, startDeadline } from "../../base/index.ts";
import {
  type ClusterLocation,
  checkStorageName,
  clusterIdCodec,
  type DecidedRing,
  defaultRing,
  encodeNodeMeta,
  type FirstContact,
  firstDecided,
  grpcPeerOf,
  hasHadPeers,
  InboundTest,
  isAuthError,
  isDecided,
  isMember,
  isMemberAddress,
  isOwnAddress,
  JoinLoop,
  joinSeed,
  Membership,
  MembershipCheck,
  MoveWatch,
  type OwnEndpoints,
  type PeerCredentials,
  PeerMonitor,
  type PeerResponse,
  ProbeResponder,
  peerNetwork,
  persistHost,
  persistRing,
  provesSameStore,
  type QueryPeersDeps,
  queryMembers,
  queryOnce,
  readPersistedPeers,
  readPersistedRing,
  ringConflicts,
  writableRecordFormat,
} from "../../cluster/index.ts";
import type { Config } from "../../config/index.ts";
import { createClusterGuard } from "../../gossip/index.ts";
import { isGone } from "../../routing/index.ts";
import { newestRecordFormat } from "../../storage/index.ts";
import { dispose, disposeAsync } from "../close-stack.ts";
import { AddressWatch } from "../listeners/address-watch.ts";
import type { Advertisement } from "../listeners/advertisement.ts";
import { wantedAddress } from "../listeners/listeners.ts";
import { NodeEndpoints } from "../listeners/node-endpoints.ts";
import type { NodeParts } from "../node-parts.ts";
import { type OpenedGossip, openGossip } from "./open-gossip.ts";
import { type OpenedSearch, openSearch } from "./open-search.ts";
import type { OpenedStorage } from "./open-storage.ts";

/** How long a start waits for the members that the node knew before it stopped. */
const persistedPeersTimeoutMs = 2000;

export interface EnterGossip {
  readonly config: Config;
  readonly parts: NodeParts;
  readonly advertisement: Advertisement;
  readonly location: ClusterLocation;
  readonly calls: QueryPeersDeps;
  readonly credentials: PeerCredentials;
  /** What the data directory says about peers and the ring belongs to `originId`, which still holds after a move to a copy of the store. */
  readonly stored: OpenedStorage;
  readonly databaseId: () => string | undefined;
}

/** A node's part in its cluster's gossip. The caller runs the tasks of its parts. */
export interface StartedGossip extends OpenedSearch {
  /** The responses of the join targets, before this node gossiped. */
  readonly contact: FirstContact;
  readonly membership: Membership;
  readonly own: OwnEndpoints;
  readonly boundPort: number;
  readonly probes: ProbeResponder;
  readonly loop: JoinLoop;
  readonly monitor: PeerMonitor;
  readonly check: MembershipCheck;
  readonly moves: MoveWatch;
  readonly addressWatch: AddressWatch;
  /** The newest record format that every member reads. It allows for peers that this node has not met since its start. */
  readonly recordFormat: () => number;
  /** The same, limited by the members' pins. */
  readonly writableFormat: () => number;
}

/** Queries the join targets once, and starts gossip in the state `warming`. Errors: `cluster_mismatch`, `failed_precondition`. */
export async function startGossip(enter: EnterGossip, signal: AbortSignal): Promise<StartedGossip> {
  const { config, parts, advertisement, calls, credentials } = enter;
  const { clock, random, logger, metrics, tasks, views, status, closing, targets, dataDir } = parts;
  const { clusterId, originId, storeWatch: store } = enter.stored;
  status.waitFor("the other members");
  const moves = await watchMoves(enter, signal);
  const isTolerated = (other: PeerResponse, hasMember: boolean) => moves.isTolerated(other, hasMember);
  const contact = await queryOnce(targets, clusterId, { ...calls, isTolerated }, signal);
  const { response } = contact;
  if (response) checkStorageName(config.cluster.storageName, response);
  signal.throwIfAborted();
  if (response) await checkStore(enter, response, signal);

  const { membership, own, gossip } = await startMembership(enter, response, () => records.task.wake());
  const network = peerNetwork(credentials, { resolve: calls.resolve, ping: (to, options) => gossip.member.ping(to, options) });
  const inbound = new InboundTest({ clock, logger, network, own });
  const pushPull = membership.pushPull.bind(membership);
  const monitor = new PeerMonitor({ clock, random, logger, tasks, views, status, network, clusterId, own, inbound, store, pushPull });
  closing.use("peer monitor", monitor, dispose);
  const probes = new ProbeResponder({ clock, network, clusterId, monitor, store, status });

  const addressWatch = watchAddress(enter, gossip, own, inbound);
  const join = (member: PeerResponse, limited: AbortSignal) =>
    joinSeed(member, { clock, own, membership, monitor, view: () => views.current }, limited);
  const searchDeps = { calls, stored: enter.stored, membership, liveAddresses: () => liveAddresses(parts), join };
  const { records, search }: OpenedSearch = openSearch(config, parts, searchDeps);

  const { grpc, grpcs } = advertisement.bound;
  const bound = { grpc, grpcs, gossip: { host: config.gossip.host, port: gossip.boundPort } };
  const loop = new JoinLoop(targets, {
    ...calls,
    tasks,
    clusterId,
    self: parts.name,
    // A member of version 0.1.0 reports its ring settings only in a response.
    isKnown: (target, address) =>
      isOwnAddress(target, address, bound, own) || (isDecided(membership.ring) && isMemberAddress(target, address, views.current)),
    isMember: (member) => isMember(member, views.current),
    join: async (member, limited) => {
      await checkStore(enter, member, limited);
      return await join(member, limited);
    },
    isTolerated: (other) => isTolerated(other, response !== undefined),
    onResponse: (other) => moves.note(other),
    inherit: ({ decidedRing }) => membership.inherit(decidedRing),
    alone: () => membership.alone,
    hasFailedMember: () => views.current.members.some((member) => member.status === "failed"),
    hadPeersBefore: hasHadPeers(dataDir),
    refused: metrics.counter(
      "gitaly_cluster_join_refused_total",
      "Join addresses that were refused because they belong to another cluster",
    ),
  });
  closing.use(
    "join loop",
    views.onChange(() => loop.noteMembers()),
    dispose,
  );
  const check = new MembershipCheck({
    clock,
    random,
    logger,
    tasks,
    metrics,
    problems: () => {
      if (status.state === "draining") return [];
      // Every failed path follows from that, and their remedies would mislead.
      if (status.addressError !== "") return [status.addressError];
      return [...loop.problems, ...search.problemsBesides(loop.problems), ...monitor.problems, ...ringConflicts(views.current)];
    },
    notes: () => [
      ...search.notes,
      ...loop.notes,
      ...monitor.olderPeers.map((name) => `${name} has an older version and cannot verify the paths to this node`),
    ],
  });
  const expected = readPersistedPeers(dataDir, originId)?.recordFormat ?? (targets.length > 0 ? 1 : newestRecordFormat);
  const recordFormat = writableRecordFormat(membership, expected);
  const writableFormat = () => Math.min(recordFormat(), membership.pins.lowest?.format ?? newestRecordFormat);
  const watches = { loop, records, search, monitor, check, moves, addressWatch };
  return { contact, membership, own, boundPort: gossip.boundPort, probes, ...watches, recordFormat, writableFormat };
}

/**
 * Tries once to join: through the members that the node knew before it stopped, the join targets, and the addresses in the store.
 * Errors: `failed_precondition` if another live node has this name, `cluster_mismatch`; `unauthenticated` or `permission_denied` if the
 * members refuse this node's token.
 */
export async function joinCluster(enter: EnterGossip, gossip: StartedGossip, signal: AbortSignal): Promise<void> {
  await joinKnownMembers(enter, gossip, signal);
  // The task logs a failure and retries.
  await gossip.records.task.runOnce(signal).catch(() => signal.throwIfAborted());
  if (gossip.membership.alone) await gossip.search.task.runOnce(signal);
}

async function joinKnownMembers(enter: EnterGossip, { contact, membership, loop }: StartedGossip, signal: AbortSignal): Promise<void> {
  await joinPersistedPeers(membership, enter, signal);
  if (contact.response) return await loop.round(true, signal);
  // The node starts to serve, and the loop joins later.
  loop.startWith(contact.errors);
  const known = await queryKnownMembers(enter, signal);
  if (known) await checkStore(enter, known, signal);
  membership.inherit(known?.decidedRing ?? {});
}

/** Errors: `cluster_mismatch` if a remembered peer has moved to a copy of the store. */
async function watchMoves({ parts, calls, stored, databaseId }: EnterGossip, signal: AbortSignal): Promise<MoveWatch> {
  const { tasks, dataDir } = parts;
  const { hasServed, fence } = stored;
  const deps = { ...calls, tasks, fence, databaseId, liveAddresses: () => liveAddresses(parts) };
  const moves = new MoveWatch({ identity: stored, dataDir, hasServed }, deps);
  await moves.checkAtStart(signal);
  return moves;
}

/** The gossip addresses of this node and the live members. */
function liveAddresses({ views }: NodeParts): readonly string[] {
  return views.current.members.flatMap(({ status, gossipAddress }) => (isGone(status) ? [] : [gossipAddress]));
}

function watchAddress(enter: EnterGossip, { boundHost, resolved }: OpenedGossip, own: NodeEndpoints, inbound: InboundTest): AddressWatch {
  const { config, parts, advertisement, calls } = enter;
  const { grpc, grpcs, http, https } = advertisement.bound;
  const bound = {
    ...(grpcs ? { tls_listen_addr: grpcs.host } : grpc && { listen_addr: grpc.host }),
    ...(https ? { https_addr: https.host } : { http_addr: http.host }),
    "cluster.gossip_addr": boundHost,
  };
  const { clock, random, logger, tasks, status } = parts;
  return new AddressWatch(
    { advertiseHost: config.advertiseHost, resolved, bound },
    { clock, random, logger, tasks, status, host: advertisement.host, own, isVerified: () => inbound.isVerified, resolve: calls.resolve },
  );
}

/** Passes if the store or the member fails. Errors: `cluster_mismatch`. */
async function checkStore({ calls, stored }: EnterGossip, member: PeerResponse, signal: AbortSignal): Promise<void> {
  await provesSameStore(member, { ...calls, store: stored.store }, signal);
}

async function startMembership(
  enter: EnterGossip,
  response: PeerResponse | undefined,
  onAddressChange: () => void,
): Promise<{ membership: Membership; own: NodeEndpoints; gossip: OpenedGossip }> {
  const { config, parts, advertisement, calls } = enter;
  const { clock, random, logger, metrics, bindGossip, name, dataDir, persistedPorts, avoidPorts, views, closing } = parts;
  const { clusterId } = enter.stored;
  // The start may have waited long for the store.
  advertisement.refresh();
  const { grpcAddress, grpcsAddress, httpUrl } = advertisement.current;
  const { weight, zone, requireId, storageName } = config.cluster;
  const addresses = { grpcAddress: grpcsAddress ?? grpcAddress, grpcTls: grpcsAddress !== undefined, httpUrl };
  const pinnedFormat = config.storage.maxRecordFormat;
  const pins = readPersistedPeers(dataDir, enter.stored.originId)?.pins;
  const facts = {
    ...addresses,
    pinnedFormat,
    weight,
    zone,
    version: packageVersion,
    clusterId,
    httpOnLoopback: advertisement.httpOnLoopback,
  };
  // What is announced later must fit as well.
  encodeNodeMeta({ ...facts, state: "warming", warmedPercent: 100, loadPercent: 100 });
  const meta = encodeNodeMeta({ ...facts, state: "warming" });
  const guard = createClusterGuard({ clusterId: () => clusterId, requireId }, clusterIdCodec);
  const wanted = wantedAddress(config.gossip, persistedPorts?.gossip, avoidPorts);
  const gossip = await openGossip(
    { name, config, wanted, avoidPorts, meta },
    { clock, random, logger, metrics, bindGossip, guard, ownHost: advertisement.host, resolve: calls.resolve },
  );
  const { ring, onInherited } = initialRing(enter, response);
  const membership = closing.use(
    "gossip",
    new Membership({ ring, storageName, pins, facts }, { clock, logger, metrics, views, member: gossip.member, onInherited }),
    disposeAsync,
  );
  const own = new NodeEndpoints({ ...gossip, name, supportsProbe: true }, advertisement, (endpoints) => {
    membership.setEndpoints(endpoints);
    onAddressChange();
    persist("the advertised address", parts, () => persistHost(dataDir, advertisement.host.chosen));
  });
  return { membership, own, gossip };
}

/** The ring settings in this order: configured, a member's, inherited at an earlier start. Only a node that joins nobody takes the defaults. */
function initialRing(
  { config, parts, location, stored: { originId } }: EnterGossip,
  response: PeerResponse | undefined,
): {
  ring: DecidedRing;
  onInherited: (ring: DecidedRing) => void;
} {
  const { cluster } = config;
  const onInherited = ({ replicas, hashSeed }: DecidedRing) => {
    const inherited = {
      replicas: cluster.replicas === undefined ? replicas : undefined,
      hashSeed: cluster.hashSeed === undefined ? hashSeed : undefined,
    };
    persist("the ring settings", parts, () => persistRing(parts.dataDir, originId, inherited));
  };
  const earlier = readPersistedRing(parts.dataDir, originId) ?? (response ? undefined : location);
  const known = firstDecided(cluster, response?.decidedRing, earlier);
  if (parts.targets.length === 0) return { ring: firstDecided(known, defaultRing), onInherited };
  onInherited(known);
  return { ring: known, onInherited };
}

/** A node on a full disk can still serve reads. */
function persist(what: string, { logger }: NodeParts, write: () => void): void {
  try {
    write();
  } catch (error) {
    logger.warn("a setting is not persisted for the next start", { what, error });
  }
}

/** Gossip itself retries the members that do not respond now. */
async function joinPersistedPeers(membership: Membership, { parts, stored }: EnterGossip, signal: AbortSignal): Promise<void> {
  const peers = (readPersistedPeers(parts.dataDir, stored.originId)?.gossip ?? []).filter((address) => address !== membership.address);
  if (peers.length === 0) return;
  using deadline = startDeadline(parts.clock, persistedPeersTimeoutMs, signal);
  try {
    await membership.join(peers, deadline.signal);
  } catch (error) {
    signal.throwIfAborted();
    if (CodedError.is(error, "failed_precondition")) throw error;
    if (CodedError.is(error, "cluster_mismatch"))
      parts.logger.error("the members that this node knew before it stopped refuse it", { error });
    else parts.logger.warn("the members that this node knew before it stopped do not respond", { peers, error });
  }
}

/**
 * Queries the members that the node found by gossip alone; undefined if none responds. They may have another token, and clients could then
 * not follow redirects between them. Errors: `unauthenticated`, `permission_denied`.
 */
async function queryKnownMembers({ parts, calls }: EnterGossip, signal: AbortSignal): Promise<PeerResponse | undefined> {
  const members = parts.views.current.members.filter(({ name, status }) => name !== parts.name && status === "ready");
  if (members.length === 0) return undefined;
  using deadline = startDeadline(parts.clock, persistedPeersTimeoutMs, signal);
  return await queryMembers(members.map(grpcPeerOf), calls, deadline.signal).catch((error: unknown) => {
    signal.throwIfAborted();
    if (isAuthError(error)) throw error;
    parts.logger.warn("the members that this node knows by gossip do not respond to its requests", { error });
    return undefined;
  });
}
