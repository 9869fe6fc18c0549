import {
  confirmDrain,
  endpointsMessage,
  grpcPeerOf,
  leaseChecks,
  parsePeerAddress,
  peerClient,
  readStoreProbe,
} from "../../cluster/index.ts";
import type { Config } from "../../config/index.ts";
import { serverNames } from "../../db/index.ts";
import { redactStoreUrl } from "../../objectstore/index.ts";
import type { BootstrapResponse } from "../../proto/gen/gitaly_gossip/v1/BootstrapResponse.ts";
import { AuditedRepositories } from "../../repository/index.ts";
import { readOrCreateUrlSecret } from "../../storage/index.ts";
import { checkDatabaseServers } from "../checks/check-database-servers.ts";
import { dispose } from "../close-stack.ts";
import { describeDatabase, urlsForPeers } from "../database/open-database.ts";
import type { NodePresence } from "../node-mode.ts";
import type { NodeParts } from "../node-parts.ts";
import { RecentDeaths } from "../overview/recent-deaths.ts";
import { type ClusterParts, runTasks } from "./run-tasks.ts";

/** A node in its cluster. */
export function clusteredPresence(config: Config, parts: NodeParts, cluster: ClusterParts): NodePresence {
  const { location, database, databaseLocation, catalog, stored, gossip, served } = cluster;
  const { leases } = stored;
  const { membership } = gossip;
  const { compactor, takeover, revokedTokens } = served;
  const configuredServers = () =>
    databaseLocation.kind === "urls" ? serverNames(databaseLocation.primary, databaseLocation.replicas) : [];
  const deaths = new RecentDeaths(parts.clock);
  deaths.record(parts.views.current.members);
  parts.closing.use(
    "recent deaths",
    parts.views.onChange(() => deaths.record(parts.views.current.members)),
    dispose,
  );
  return {
    clusterId: stored.clusterId,
    locations: { objectStorage: redactStoreUrl(location.storeUrl), database: describeDatabase(databaseLocation) },
    repositories: parts.audit ? new AuditedRepositories(served.repositories, parts.audit) : served.repositories,
    lfs: served.lfs,
    revocations: revokedTokens,
    leases,
    warmer: takeover.warmer,
    warmOwners: (relativePath, placement, signal) => takeover.warmOwners(relativePath, placement, signal),
    publicObjects: served.publicObjects,
    readStoreSecret: (signal) => readOrCreateUrlSecret(stored.store, parts.random, signal),
    get storageError() {
      return stored.fence.refusal;
    },
    gossipPort: gossip.boundPort,
    get database() {
      return database.balancer;
    },
    get gossipAddress() {
      return membership.address;
    },
    get membershipProblems() {
      return gossip.check.problems;
    },
    get alone() {
      return membership.alone;
    },
    get cacheBytes() {
      return stored.cache.sizeBytes;
    },
    get checks() {
      return [
        gossip.check.check,
        compactor.check,
        takeover.check,
        ...revokedTokens.checks,
        ...membership.pins.checks,
        ...(stored.fence.notice ? [{ name: "store_copy", ok: true, note: true, message: stored.fence.notice }] : []),
        ...leaseChecks(leases, gossip.writableFormat()),
      ];
    },
    get diagnostics() {
      const servers = database.balancer ? checkDatabaseServers(database.balancer.status, configuredServers()) : [];
      return [...stored.accessCheck.checks, ...servers, ...deaths.checks];
    },
    refreshDiagnostics: async (signal) => {
      await catalog.whenStarted?.(signal);
      // An outage is known already, and a fenced node leaves its store alone.
      if (stored.storeWatch.failure !== "" || stored.fence.refusal !== "") return;
      await Promise.all([stored.accessCheck.task.runOnce(), served.signingCheck?.runOnce()]);
    },
    placementOf: (relativePath) => catalog.placementOf(relativePath),
    bootstrap: (storeProbe, signal) => bootstrapResponse(config, parts, cluster, storeProbe, signal),
    runTasks: (signal) => runTasks(config, parts, cluster, signal),
    whenWarm: async (signal) => {
      await gossip.search.settle(signal);
      await takeover.whenWarm(signal);
    },
    handOver: (signal) => takeover.handOver(signal),
    announce: (state) => {
      membership.setState(state);
      if (state === "draining") void leases.release();
    },
    confirmDrain: (signal) => confirmOwnDrain(parts, cluster, signal),
    leave: async (signal) => {
      // Members that see this node leave look for its lease flags at once.
      await leases.release();
      await Promise.all([membership.leave(signal), gossip.records.remove(signal)]);
    },
    destroy: () => membership.destroy(),
  };
}

async function bootstrapResponse(
  config: Config,
  { clock, name: node, views }: NodeParts,
  { location, databaseLocation: database, stored, gossip }: ClusterParts,
  storeProbe: string,
  signal: AbortSignal,
): Promise<BootstrapResponse> {
  const { replicas, seed } = views.current.ring;
  const { lineage } = gossip.moves;
  const decided = gossip.membership.ring;
  return {
    clusterId: stored.clusterId,
    node,
    storageName: config.cluster.storageName,
    objectStorageUrl: redactStoreUrl(location.storeUrl),
    objectStorageEmbedded: location.storeEmbedded,
    databaseDirectory: database.kind === "embedded" ? database.directory : "",
    databaseUrls: database.kind === "urls" ? urlsForPeers([database.primary, ...database.replicas]) : [],
    gossipAddresses: gossip.membership.liveAddresses,
    replicas,
    hashSeed: String(seed),
    replicasUndecided: decided.replicas === undefined,
    hashSeedUndecided: decided.hashSeed === undefined,
    endpoints: endpointsMessage(gossip.own.current),
    ...lineage,
    movedFrom: [...lineage.movedFrom],
    ...(await readStoreProbe(storeProbe, { clock, store: stored.store }, signal)),
  };
}

function confirmOwnDrain({ clock, views, name: self }: NodeParts, cluster: ClusterParts, signal: AbortSignal): Promise<readonly string[]> {
  const { credentials, gossip } = cluster;
  return confirmDrain(
    {
      clock,
      views,
      pushPull: ({ gossipAddress }, limited) => gossip.membership.pushPull(parsePeerAddress(gossipAddress), limited),
      ownStatusAt: async (member, limited) => {
        await using client = peerClient(grpcPeerOf(member), credentials);
        const { members } = await client.cluster.listMembers({}, { signal: limited });
        return members.find(({ name }) => name === self)?.status;
      },
    },
    signal,
  );
}
