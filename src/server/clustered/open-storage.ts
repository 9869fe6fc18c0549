import type { EventEmitter } from "node:events";
import { join } from "node:path";
import { afterPollPhase, CodedError } from "../../base/index.ts";
import { createRepositoryCache, type RepositoryCache } from "../../cache/index.ts";
import type { Catalog } from "../../catalog/index.ts";
import {
  CacheWatch,
  type ClusterLocation,
  checkSourceStopped,
  copyHolders,
  endLeasesOfGoneMembers,
  followMove,
  hasClusterId,
  leasePeers,
  memoryOf,
  openClusterStore,
  type PeerCredentials,
  type QueryPeersDeps,
  RecallClients,
  recordClusterId,
  StoreWatch,
  verifyStore,
} from "../../cluster/index.ts";
import type { Config } from "../../config/index.ts";
import type { ObjectStore } from "../../objectstore/index.ts";
import { noMetrics } from "../../observability/index.ts";
import { recordsLostToStore } from "../../repository/index.ts";
import {
  admitCopy,
  ChangeTracker,
  createRepositoryStorage,
  type FormatPin,
  fencedStore,
  type Generation,
  provisionalWarning,
  ReadLeases,
  type RepositoryStorage,
  type StoreIdentity,
  trackedStore,
  type UnservedCopy,
  WriteFence,
} from "../../storage/index.ts";
import { StoreAccessCheck } from "../checks/store-check.ts";
import { dispose, disposeAsync } from "../close-stack.ts";
import type { NodeParts } from "../node-parts.ts";

/** What the storage reports to the parts that build on it. Listeners must not throw. */
export type StorageEvents = EventEmitter<{
  /** This node has written a generation. `previous` is the newest one that it knew before. */
  written: [generation: Generation, previous: Generation | undefined];
  /** This node's read lease was revoked, and it has a new one to announce. */
  newLease: [];
}>;

export interface OpenStorageDeps {
  readonly location: ClusterLocation;
  readonly credentials: PeerCredentials;
  readonly calls: QueryPeersDeps;
  readonly catalog: Pick<Catalog, "placementOf">;
  /** The newest record format that every member reads. */
  readonly recordFormat: () => number;
  /** The lowest `storage.max_record_format` of the members. */
  readonly clusterPin: () => FormatPin | undefined;
  readonly events: StorageEvents;
}

/** A verified object store, the cluster in it, and this node's cache of it. The node closes them. */
export interface OpenedStorage extends StoreIdentity {
  /** Whether the node had served this store before this start. */
  readonly hasServed: boolean;
  readonly fence: WriteFence;
  readonly store: ObjectStore;
  readonly storeWatch: StoreWatch;
  readonly accessCheck: StoreAccessCheck;
  readonly storage: RepositoryStorage;
  readonly leases: ReadLeases;
  readonly cache: RepositoryCache;
  readonly cacheDir: string;
  readonly cacheWatch: CacheWatch;
}

/**
 * Opens the cluster's object store, however long that takes, records the cluster's id in the data directory, and opens the cache.
 * Errors: `cluster_mismatch`, `failed_precondition`, `bad_config`, the signal's reason.
 */
export async function openStorage(config: Config, parts: NodeParts, deps: OpenStorageDeps, signal: AbortSignal): Promise<OpenedStorage> {
  const { clock, random, logger, metrics, tracer, tasks, closing, dataDir, name, status, views, openStore } = parts;
  const { location, credentials, calls, recordFormat, clusterPin, events } = deps;
  const onWaiting = status.waitFor;
  onWaiting("the object store");
  const storeOptions = { servedBefore: hasClusterId(dataDir), publicEndpoint: config.objectStorage.publicUrl };
  const storeDeps = { clock, random, logger, metrics, tracer, tasks, openStore, onWaiting };
  const opened = closing.use("object store", await openClusterStore(location.storeUrl, storeOptions, storeDeps, signal), disposeAsync);
  const fence = closing.use("write fence", new WriteFence({ clock, random, logger, tasks, store: opened }), disposeAsync);
  const accessCheck = new StoreAccessCheck({ clock, random, logger, tasks, store: opened });
  const fenced = fencedStore(accessCheck.store, fence);
  const changes = closing.use("change marks", new ChangeTracker({ clock, random, logger, tasks, store: fenced }), disposeAsync);
  const store = trackedStore(fenced, changes);
  const leases = await openLeases(config, parts, deps, store);

  const { retentionMs: keepMs, pendingTimeoutMs: pendingMs, epochIntervalMs: epochMs, maxRecordFormat } = config.storage;
  const peers = () => copyHolders(views.current, config.cluster.storageName, credentials);
  const storage = createRepositoryStorage(
    { writer: name, keepMs, pendingMs, epochMs, maxRecordFormat },
    {
      clock,
      random,
      logger,
      metrics,
      tasks,
      store,
      leases,
      changes,
      sharedRecordFormat: recordFormat,
      clusterPin,
      allowsLeaseRecords: () => fence.allowsMaintenance,
      lostRecords: (path, limited) => recordsLostToStore(path, peers(), clock, limited),
      onWritten: (generation, previous) => void events.emit("written", generation, previous),
      gathered: afterPollPhase,
    },
  );
  closing.use("storage", storage, disposeAsync);

  const admit = async (copy: UnservedCopy, limited: AbortSignal) => {
    await checkSourceStopped(copy, parts, calls, limited);
    return await admitCopy(copy, memoryOf(dataDir, copy.sourceId), { clock, random, store }, limited);
  };
  const onClaimed = (claimed: StoreIdentity, limited: AbortSignal) => fence.begin(claimed, limited);
  const namedByMember = location.clusterId !== undefined;
  const identity = await verifyStore({ clock, random, logger, onWaiting, store, storage, admit, onClaimed, namedByMember }, signal);
  const { clusterId } = identity;
  checkClusterId(clusterId, location.clusterId);
  signal.throwIfAborted();
  const { hasServed } = memoryOf(dataDir, clusterId);
  followMove(dataDir, identity);
  recordClusterId(dataDir, clusterId);
  if (fence.isProvisional) logger.warn(provisionalWarning, { store: store.description });
  const probe = async (maxAgeMs: number, limited: AbortSignal) => await store.probe?.(maxAgeMs, limited);
  const storeWatch = new StoreWatch({ clock, random, logger, tasks, probe });

  const { maxBytes, minFreeBytes, dir: cacheDir = join(dataDir, "cache") } = config.cache;
  const cache = await createRepositoryCache(
    { dir: cacheDir, maxBytes, minFreeBytes },
    { clock, random, logger, metrics, tracer, tasks, storage },
  );
  closing.use("cache", cache, disposeAsync);
  storage.cacheRefTablesIn(cache.refTables);
  const cacheWatch = new CacheWatch({ clock, random, logger, tasks, status, probe: () => cache.checkHealth() });
  await cacheWatch.task.runOnce(signal);
  return { ...identity, hasServed, fence, store, storeWatch, accessCheck, storage, leases, cache, cacheDir, cacheWatch };
}

/** Sets up the node's part in the protocol of read leases. It takes a lease itself if the store is a bucket, unless leases are turned off. */
async function openLeases(config: Config, parts: NodeParts, deps: OpenStorageDeps, mainStore: ObjectStore): Promise<ReadLeases> {
  const { clock, random, logger, metrics, tracer, tasks, closing, views, openStore } = parts;
  const { location, credentials, catalog, events } = deps;
  const holdsLease = config.storage.readLeases !== false && !location.storeUrl.startsWith("file:");
  // Its own request queue and connections: renewals must not wait behind transfers. The gauges describe the main store.
  const storeDeps = { clock, random, logger, tracer, tasks, metrics: { ...metrics, gauge: noMetrics.gauge } };
  const store = holdsLease ? closing.use("lease store", await openStore(location.storeUrl, storeDeps), disposeAsync) : mainStore;
  const clients = closing.use("recalls", new RecallClients(credentials), dispose);
  const placementOf = (path: string) => catalog.placementOf(path);
  const peers = leasePeers(config.cluster.storageName, { views, placementOf, sendRecall: clients.send });
  const onNewLease = () => void events.emit("newLease");
  const leases = new ReadLeases({ holdsLease }, { clock, random, logger, metrics, tasks, store, peers, onNewLease });
  closing.use("read leases", leases, dispose);
  const watch = endLeasesOfGoneMembers(views, (lease) => {
    clients.forget(lease.id);
    leases.endInBackground(lease);
  });
  closing.use("leases of members", watch, dispose);
  return leases;
}

function checkClusterId(found: string, named: string | undefined): void {
  if (named === undefined || named === found) return;
  throw new CodedError("cluster_mismatch", "the object store belongs to another cluster than the one that the members named", {
    theirs: found,
    ours: named,
  });
}
