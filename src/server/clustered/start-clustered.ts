import { availableParallelism } from "node:os";
import { join } from "node:path";
import type { RepositoryName } from "../../base/index.ts";
import { createRepositoryCache } from "../../cache/index.ts";
import { type Catalog, createCatalog } from "../../catalog/index.ts";
import {
  CacheWatch,
  checkStorageName,
  copyHolders,
  databaseConflict,
  liveNodes,
  livenessOf,
  locateCluster,
  meteredReads,
  nodesWithoutRelay,
  openHeatWatch,
  openStandbyNotifier,
  peerCalls,
  persistPeers,
  purgeOtherCaches,
  queryOnce,
  RevokedTokens,
  readPersistedPeers,
  reportWrite,
  StoreWatch,
  settleRing,
  Takeover,
  Withdrawal,
  writableRecordFormat,
} from "../../cluster/index.ts";
import type { Config } from "../../config/index.ts";
import { poolLfsStores } from "../../lfs/index.ts";
import { Compactor, ReadMeter, type StandbyNotifier } from "../../maintenance/index.ts";
import {
  AuditedRepositories,
  ClusteredHousekeeping,
  ClusteredRepositories,
  type ClusteredRepositoriesDeps,
  LinkedPacks,
  type OutboxCluster,
  recordsLostToStore,
  SharedFetches,
} from "../../repository/index.ts";
import { ownersOf } from "../../routing/index.ts";
import { newestRecordFormat, openPublicObjects } from "../../storage/index.ts";
import { CloseStack, disposeAsync } from "../close-stack.ts";
import { announceDatabase } from "../database/announce-database.ts";
import { locateDatabase } from "../database/locate-database.ts";
import { openDatabase } from "../database/open-database.ts";
import type { NodeParts } from "../node-parts.ts";
import type { NodePresence } from "../node-presence.ts";
import { openHooks, storedHooksDir } from "../open-hooks.ts";
import { openLfsService } from "../open-lfs.ts";
import { ClusteredPresence } from "./clustered-presence.ts";
import { type EnteredGossip, enterGossip } from "./enter-gossip.ts";
import { maintainStore } from "./maintain-store.ts";
import { type OpenStorageDeps, openStorage } from "./open-storage.ts";
import { runPeriodicJobs } from "./run-periodic-jobs.ts";
import { watchLoad } from "./watch-load.ts";

/**
 * Finds the cluster and opens the parts of a node in it, in this order: object store, storage, cache, gossip, database, catalog, repositories.
 * Errors: `cluster_mismatch`, `failed_precondition`, `bad_config`, the signal's reason.
 */
export async function startClustered(config: Config, node: NodeParts, signal: AbortSignal): Promise<NodePresence> {
  const { clock, random, logger, metrics, tracer, closing, dataDir, name, targets, git } = node;
  const parts = { clock, random, logger, metrics, tracer };
  const { storageName } = config.cluster;
  const onWaiting = (reason: string) => {
    node.status.waitingFor = reason;
  };
  const credentials = { token: config.auth.token, tls: node.tls.forCalls };
  const calls = peerCalls({ ...credentials, self: name, cluster: config.cluster }, parts);
  const location = await locateCluster(config, dataDir, targets, { ...calls, onWaiting }, signal);

  // A node that does not know the others yet assumes that they read only the oldest format.
  let recordFormat = () => 1;
  const peers = () => copyHolders(node.views.current, storageName, credentials);
  const lostRecords = (path: string, limited: AbortSignal) => recordsLostToStore(path, peers(), clock, limited);
  // The storage is opened first, and calls back into these parts once they exist.
  const later: LaterParts = {};
  const storageDeps = { ...storageCallbacks(later), node, onWaiting, recordFormat: () => recordFormat(), lostRecords, credentials };
  const { store, storage, leases, clusterId, originId } = await openStorage(config, location, storageDeps, signal);

  const { maxBytes, minFreeBytes, maxAnswerBytes, dir: cacheDir = join(dataDir, "cache") } = config.cache;
  const cacheOptions = { dir: cacheDir, maxBytes, minFreeBytes };
  const cache = closing.use("cache", await createRepositoryCache(cacheOptions, { ...parts, storage }), disposeAsync);
  storage.cacheRefTablesIn(cache.refTables);

  onWaiting("the other members");
  const contact = await queryOnce(targets, clusterId, calls, signal);
  if (contact.response) checkStorageName(storageName, contact.response);
  const cacheWatch = new CacheWatch({ ...node, probe: () => cache.checkHealth() });
  await cacheWatch.check(signal);
  const storeWatch = new StoreWatch({ clock, probe: async (maxAgeMs, limited) => await store.probe?.(maxAgeMs, limited) });
  const entering = {
    config,
    parts: node,
    location,
    ...contact,
    clusterId,
    originId,
    calls,
    credentials,
    store: storeWatch,
    objectStore: store,
  };
  const gossip = await enterGossip(entering, signal);
  const { membership } = gossip;
  later.announceLease = () => membership.setLease(leases.lease);
  if (leases.lease) later.announceLease();
  const expected = readPersistedPeers(dataDir, originId)?.recordFormat ?? (targets.length > 0 ? 1 : newestRecordFormat);
  recordFormat = writableRecordFormat(membership, expected);
  const writableFormat = () => Math.min(recordFormat(), config.storage.maxRecordFormat ?? newestRecordFormat);
  const revokedTokens = new RevokedTokens(
    { acceptsTokens: config.httpAccess.tokenKeys.length > 0, maxRecordFormat: config.storage.maxRecordFormat },
    { clock, logger, store, recordFormat, view: () => node.views.current },
  );
  await revokedTokens.refresh(signal);
  node.revocations.set(revokedTokens);

  const databaseLocation = locateDatabase(config, dataDir, location, contact.response);
  const servers = closing.use("database", new CloseStack(logger), (stack) => stack.close());
  const catalog = closing.use("catalog", await createCatalog({ startTimeoutMs: 0 }, { ...parts, database: node.database }), disposeAsync);
  const options = { storageName, clusterId: originId, cacheDir, onOutage: config.objectStorage.onOutage };
  const takeover = new Takeover({ ...config, storageName }, { node, cache, catalog, store, membership });
  const warmCalls = { ...credentials, storageName };
  later.catalog = catalog;
  later.standbys = closing.use("standbys", openStandbyNotifier({ node, catalog, calls: warmCalls }), disposeAsync);
  const linkedPacks = new LinkedPacks();
  const housekeeping = new ClusteredHousekeeping({ ...parts, storage, cache, git, linkedPacks });
  const fetches = new SharedFetches({ maxDiskBytes: maxAnswerBytes }, { ...parts, cache, git });
  closing.use("kept answers", fetches, (part) => part[Symbol.dispose]());
  const { publicUrl } = config.objectStorage;
  const publicObjects = publicUrl === undefined ? undefined : openPublicObjects(publicUrl, { ...parts, store });
  if (publicObjects) node.publicObjects.set(publicObjects);
  const catalogConflict = () => databaseConflict(node.views.current);
  const content = { peers, store, storage, cache, git, catalog, catalogConflict, fetches, linkedPacks, publicObjects };
  const hooked = {
    hooks: await openHooks(config, { ...parts, git }),
    cluster: outboxCluster(node, storageName, catalog),
    storedHooksDir: await storedHooksDir(config, dataDir),
  };
  const purging = {
    purgeOtherCaches: (path: string, limited: AbortSignal) => purgeOtherCaches(path, node.views.current, credentials, limited),
  };
  const meter = new ReadMeter(node);
  const repositories = new ClusteredRepositories(options, {
    ...parts,
    ...maintenanceCallbacks(config, housekeeping, takeover, meter),
    ...content,
    ...hooked,
    ...purging,
    pushRestrictions: config.git.pushRestrictions,
  });
  later.repositories = closing.use("repositories", repositories, disposeAsync);
  node.repositories.set(node.audit ? new AuditedRepositories(repositories, node.audit) : repositories);
  const compactor = new Compactor(
    { maxRunning: config.storage.compactions ?? Math.max(1, Math.floor(availableParallelism() / 4)) },
    {
      ...parts,
      housekeeping,
      rankOf: (path) => rankOf(node, { storageName, relativePath: path }, catalog),
      isBusy: () => git.running >= availableParallelism(),
    },
  );
  closing.use("compaction", compactor, disposeAsync);
  node.lfsService.set(openLfsService(config, poolLfsStores({ direct: config.lfs.signedUrls }, { ...parts, storage, store }), node));

  const { balancer, sticking, fleetWide } = config.database;
  const settings = { balancer, sticking, fleetWide, clusterId: originId, liveNodes: () => liveNodes(node.views.current) };
  const background = [
    openDatabase(databaseLocation, { ...parts, closing: servers, database: node.database, settings }, signal),
    announceDatabase(databaseLocation, { clock, catalog, membership }, signal),
    gossip.loop.run(signal),
    gossip.monitor.run(signal),
    gossip.check.run(signal),
    runPeriodicJobs(config, { node, store, storage, catalog, repositories, writableFormat, originId }, signal),
    settleRing({ clock, membership }, signal),
    cacheWatch.run(signal),
    storeWatch.run(signal),
    revokedTokens.run(signal),
    createWithdrawal(config, node, { ...gossip, storeWatch, takeover }).run(signal),
    watchLoad(config.cluster, { node, membership, takeover }, signal),
    takeover.run(signal),
    openHeatWatch(config.cluster.heat, { node, catalog, meter, calls: warmCalls }).run(signal),
    repositories.runHookOutbox(signal),
    maintainStore({ ...parts, store, storage }, signal),
    persistPeers(dataDir, originId, () => ({ gossip: membership.livePeers, recordFormat: recordFormat() }), { clock, logger }, signal),
  ];
  const presence = { node: name, clusterId, storageName, location, database: databaseLocation };
  return new ClusteredPresence(presence, {
    ...gossip,
    clock,
    credentials,
    views: node.views,
    store,
    cache,
    catalog,
    background,
    compactor,
    takeover,
    revokedTokens,
    leases,
    writableFormat,
  });
}

/** The parts that are created after the storage. */
interface LaterParts {
  announceLease?: () => void;
  catalog?: Catalog;
  standbys?: StandbyNotifier;
  repositories?: ClusteredRepositories;
}

/** The callbacks through which the storage reaches them. */
function storageCallbacks(later: LaterParts): Pick<OpenStorageDeps, "onWritten" | "onNewLease" | "placementOf"> {
  return {
    onWritten: (generation, previous) => {
      if (generation.sameAs !== undefined) later.repositories?.noteLeaseRecord(generation);
      else if (later.standbys) reportWrite(later.standbys, generation, previous);
    },
    onNewLease: () => later.announceLease?.(),
    placementOf: (path) => later.catalog?.placementOf(path),
  };
}

/** Creates the watcher that takes the node out of the ring while it cannot use its cache, reach the store or be reached. */
function createWithdrawal(
  { cluster }: Config,
  node: NodeParts,
  { membership, monitor, storeWatch, takeover }: EnteredGossip & { readonly storeWatch: StoreWatch; readonly takeover: Takeover },
): Withdrawal {
  return new Withdrawal(
    { warmUpTimeoutMs: cluster.warmUp.timeoutMs },
    {
      ...node,
      membership,
      ownFault: () => node.status.cacheError || storeWatch.ownFault || monitor.ownFault,
      canServe: () => node.status.cacheError === "" && storeWatch.failure === "",
      cannotServe: (member) => monitor.cannotServe(member),
      hasResponded: (member, sinceMs) => monitor.hasResponded(member, sinceMs),
      warmUp: (signal) => takeover.warmUpAgain(signal),
    },
  );
}

/** The callbacks through which repositories reach housekeeping, takeover and the read meter. */
function maintenanceCallbacks(
  config: Config,
  housekeeping: ClusteredHousekeeping,
  takeover: Takeover,
  meter: ReadMeter,
): Pick<ClusteredRepositoriesDeps, "onUsed" | "onRead" | "prune" | "optimize"> {
  return {
    ...meteredReads(config.cluster.heat, meter),
    onUsed: (generation) => {
      housekeeping.used(generation);
      takeover.recordUse(generation.path);
    },
    prune: (path, signal, which) => housekeeping.prune(path, signal, which),
    optimize: (path, options, signal) => housekeeping.optimize(path, options, signal),
  };
}

/** The view of the cluster that decides which outbox entries this node delivers to hooks. */
function outboxCluster(node: NodeParts, storageName: string, catalog: Catalog): OutboxCluster {
  return {
    self: node.name,
    nodes: () => livenessOf(node.views.current),
    isMine: (path) => rankOf(node, { storageName, relativePath: path }, catalog) === 0,
    withoutRelay: () => nodesWithoutRelay(node.views.current),
  };
}

/** This node's rank among the owners of a repository. */
function rankOf({ name, views }: NodeParts, repository: RepositoryName, catalog: Catalog): number | undefined {
  const owners = ownersOf(views.current.ring, repository, catalog.placementOf(repository.relativePath));
  const rank = owners.findIndex((owner) => owner.name === name);
  return rank < 0 ? undefined : rank;
}
