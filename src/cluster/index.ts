export { copyHolders } from "./copy-holders.ts";
export { CacheWatch } from "./health/cache-watch.ts";
export { StoreWatch } from "./health/store-watch.ts";
export { Withdrawal } from "./health/withdrawal.ts";
export { AddressRecords } from "./joining/address-records.ts";
export { checkSourceStopped } from "./joining/check-source-stopped.ts";
export { JoinLoop } from "./joining/join-loop.ts";
export { type BoundSchemes, checkNotOnLoopback, isMember, isMemberAddress, isOwnAddress, joinSeed } from "./joining/join-seed.ts";
export { joinTargets, reservedPorts } from "./joining/join-targets.ts";
export type { DatabaseLocation } from "./joining/locate-cluster.ts";
export { type ClusterLocation, databaseOf, knownLocation, locateCluster } from "./joining/locate-cluster.ts";
export { MoveWatch } from "./joining/move-watch.ts";
export { openClusterStore } from "./joining/open-cluster-store.ts";
export { peerCalls } from "./joining/peer-calls.ts";
export { PeerSearch } from "./joining/peer-search.ts";
export {
  cannotJoin,
  type FirstContact,
  maxAddressesPerTarget,
  type PeerResponse,
  type QueryPeersDeps,
  queryAddress,
  queryMembers,
  queryOnce,
  resolveTarget,
  setupHint,
} from "./joining/query-peers.ts";
export { provesSameStore, readStoreProbe } from "./joining/same-store.ts";
export { verifyStore } from "./joining/verify-store.ts";
export { endLeasesOfGoneMembers } from "./leases/end-leases-of-gone-members.ts";
export { leaseChecks } from "./leases/lease-check.ts";
export { leasePeers } from "./leases/lease-peers.ts";
export { RecallClients } from "./leases/recall-clients.ts";
export { LoadMeter } from "./load/load-meter.ts";
export { LoadWatch } from "./load/load-watch.ts";
export { meteredReads, openHeatWatch } from "./load/open-heat-watch.ts";
export { confirmDrain } from "./membership/confirm-drain.ts";
export { defaultRingTask } from "./membership/default-ring.ts";
export { gossipEncryption } from "./membership/gossip-encryption.ts";
export { liveNodes, livenessOf, nodesWithoutRelay, onOwnersChange } from "./membership/live-nodes.ts";
export { MemberViews } from "./membership/member-view.ts";
export { Membership } from "./membership/membership.ts";
export { joinProblems, MembershipCheck } from "./membership/membership-check.ts";
export { clusterIdCodec, encodeNodeMeta, type NodeState } from "./membership/node-meta.ts";
export { type DecidedRing, defaultRing, firstDecided, isDecided } from "./membership/ring-settings.ts";
export { checkStorageName, databaseConflict, noDatabase, ringConflicts } from "./membership/setting-conflicts.ts";
export { writableRecordFormat } from "./membership/shared-record-format.ts";
export { NodeStatus } from "./node-status.ts";
export { grpcPeerOf, isAuthError, type PeerCredentials, parsePeerAddress, peerClient } from "./peer-client.ts";
export { purgeOtherCaches } from "./purge-other-caches.ts";
export { explainInbound, explainOutbound } from "./reachability/explain-failure.ts";
export { InboundTest, type OwnEndpoints } from "./reachability/inbound-test.ts";
export { type Endpoints, failuresOf } from "./reachability/paths.ts";
export { PeerMonitor } from "./reachability/peer-monitor.ts";
export { type PeerNetwork, peerNetwork } from "./reachability/peer-network.ts";
export { endpointsMessage } from "./reachability/probe-messages.ts";
export { ProbeResponder } from "./reachability/probe-responder.ts";
export { testPaths } from "./reachability/test-paths.ts";
export { RevokedTokens } from "./revoked-tokens.ts";
export {
  belongsToCluster,
  checkNotMovedFrom,
  followMove,
  hasClusterId,
  hasServedExternalStore,
  memoryOf,
  recordClusterId,
} from "./state/cluster-id-file.ts";
export {
  forgetPort,
  type PersistedPorts,
  persistHost,
  persistPorts,
  readPersistedHost,
  readPersistedPorts,
} from "./state/persisted-addresses.ts";
export { hasHadPeers, persistPeersTask, readPersistedPeers, rememberedPeers } from "./state/persisted-peers.ts";
export { persistedRevocations } from "./state/persisted-revocations.ts";
export { persistRing, readPersistedRing } from "./state/persisted-ring.ts";
export { openStandbyNotifier, reportWrite } from "./takeover/open-standby-notifier.ts";
export { Takeover } from "./takeover/takeover.ts";
