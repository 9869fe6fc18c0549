import type { Catalog } from "../../catalog/index.ts";
import {
  type ClusterLocation,
  type DatabaseLocation,
  defaultRingTask,
  LoadMeter,
  LoadWatch,
  liveNodes,
  noDatabase,
  onOwnersChange,
  openHeatWatch,
  type PeerCredentials,
  persistPeersTask,
  Withdrawal,
} from "../../cluster/index.ts";
import type { Config } from "../../config/index.ts";
import { ExpirySweep, GarbageSweep } from "../../maintenance/index.ts";
import type { ObjectStore } from "../../objectstore/index.ts";
import { formatOf, type RepositoryStorage, readClusterId, SweepMarks } from "../../storage/index.ts";
import { PeriodicTask, type TaskDeps } from "../../tasks/index.ts";
import type { NodeDatabase } from "../database/open-database.ts";
import { reconcileCatalog } from "../database/reconcile-catalog.ts";
import type { NodeParts } from "../node-parts.ts";
import type { StartedGossip } from "./enter-gossip.ts";
import type { OpenedRepositories } from "./open-repositories.ts";
import type { OpenedStorage } from "./open-storage.ts";

interface MaintainStoreDeps extends TaskDeps {
  readonly store: ObjectStore;
  readonly storage: RepositoryStorage;
}

const selfTestEveryMs = 30_000;
const sweepEveryMs = 24 * 3_600_000;
const sweepRetry = { firstMs: 60_000, maxMs: 3_600_000 };

/** What the phases of a clustered node's start have opened. */
export interface ClusterParts {
  readonly location: ClusterLocation;
  readonly credentials: PeerCredentials;
  readonly database: NodeDatabase;
  readonly databaseLocation: DatabaseLocation;
  readonly catalog: Catalog;
  readonly stored: OpenedStorage;
  readonly gossip: StartedGossip;
  readonly served: OpenedRepositories;
}

const defaultFullPassIntervalMs = 30 * 24 * 3_600_000;
const announceDatabaseMs = 250;

/** Runs the background work of a member of a cluster until `signal` aborts, and resolves when all of it has ended. */
export async function runTasks(config: Config, parts: NodeParts, cluster: ClusterParts, signal: AbortSignal): Promise<void> {
  const { clock, random, logger, metrics, tasks, name, views, status } = parts;
  const { database, databaseLocation, stored, gossip, served } = cluster;
  const { store, storage, originId } = stored;
  const run = (list: readonly (PeriodicTask | undefined)[]) => Promise.all(list.flatMap((task) => task?.run(signal) ?? []));

  // Each share of the collection runs on one node at a time.
  const isAllowed = () => stored.fence.allowsCollection;
  const isMine = (key: string) => isAllowed() && views.current.ring.owners(key, 1)[0]?.name === name;
  // A capped format keeps a rollback open, and no node of this version would witness the writes after it.
  const areMarksComplete = () => gossip.writableFormat() >= formatOf.changeMarks;
  const { gcIntervalMs, fullPassIntervalMs = defaultFullPassIntervalMs } = config.storage;
  const marks = new SweepMarks({ clock, random, store });
  const garbage = new GarbageSweep(
    { intervalMs: gcIntervalMs, fullPassIntervalMs },
    { clock, random, logger, metrics, tasks, storage, marks, isMine, isAllowed, areMarksComplete },
  );

  const { balancer, sticking, fleetWide } = config.database;
  const settings = { balancer, sticking, fleetWide, clusterId: originId, liveNodes: () => liveNodes(views.current) };
  const isReplaced = () => stored.fence.refusal !== "";
  const withDatabase = async () => {
    const opened = await database.whenOpen(signal).catch(() => undefined);
    if (!opened) return;
    const reconciling = { node: name, clusterId: originId, intervalMs: config.catalog.reconcileIntervalMs, fullPassIntervalMs };
    await Promise.all([
      run([served.takeover.useLog.task, expirySweep(config, parts, cluster, () => isMine("expired repositories")).task]),
      reconcileCatalog(
        reconciling,
        { clock, random, logger, metrics, tasks, views, status, store, areMarksComplete, isReplaced, database: opened },
        signal,
      ),
    ]);
  };

  const { hookOutbox } = served.repositories;
  using _takingOver = hookOutbox && onOwnersChange(views, () => hookOutbox.wake());

  await Promise.all([
    served.takeover.warmUp(signal),
    served.takeover.followChanges(signal),
    run(membershipTasks(config, parts, cluster)),
    run([stored.cacheWatch.task, stored.storeWatch.task, ...storeMaintenanceTasks({ clock, random, logger, tasks, store, storage })]),
    run([stored.fence.task, gossip.moves.task, served.revokedTokens.task, hookOutbox, garbage.task, garbage.memberWatch]),
    run([database.openTask(databaseLocation, settings)]),
    run([stored.accessCheck.task, served.signingCheck]),
    withDatabase(),
  ]);
}

/** The tasks that keep this node in its cluster, and adapt its share of the repositories. */
function membershipTasks(config: Config, parts: NodeParts, cluster: ClusterParts): readonly (PeriodicTask | undefined)[] {
  const { clock, random, logger, metrics, tasks, dataDir, git, status, views } = parts;
  const { credentials, databaseLocation, catalog, stored, gossip, served } = cluster;
  const { membership, monitor } = gossip;
  const { storeWatch } = stored;
  const { takeover, meter } = served;
  const { weight, adaptWeight, warmUp, heat, storageName } = config.cluster;
  const taskDeps = { clock, random, logger, tasks };

  const withdrawal = new Withdrawal(
    { warmUpTimeoutMs: warmUp.timeoutMs },
    {
      clock,
      random,
      logger,
      tasks,
      status,
      views,
      membership,
      ownFault: () => status.addressError || status.cacheError || storeWatch.ownFault || monitor.ownFault,
      canServe: () => status.cacheError === "" && storeWatch.failure === "",
      cannotServe: (member) => monitor.cannotServe(member),
      hasResponded: (member, sinceMs) => monitor.hasResponded(member, sinceMs),
      warmUp: (signal) => takeover.warmUpAgain(signal),
    },
  );
  const loadMeter = new LoadMeter({ clock, packs: () => git.running });
  const read = () => loadMeter.read();
  const shed = (newWeight: number, signal: AbortSignal) => takeover.shed(newWeight, signal);
  const load = new LoadWatch(
    { weight, adaptsWeight: adaptWeight },
    { clock, random, logger, metrics, tasks, status, views, membership, shed, read },
  );
  // The id changes if the database is replaced.
  const announceDatabase = () => membership.setDatabaseId(databaseLocation.kind === "none" ? noDatabase : catalog.databaseId);
  const peers = () => ({ gossip: membership.livePeers, recordFormat: gossip.recordFormat(), pins: membership.pins.all });
  return [
    gossip.loop.task,
    gossip.records.task,
    gossip.search.task,
    gossip.addressWatch.task,
    monitor.task,
    gossip.check.task,
    withdrawal.task,
    load.task,
    openHeatWatch(heat, { node: parts, catalog, meter, calls: { ...credentials, storageName } }).task,
    defaultRingTask(membership, taskDeps),
    persistPeersTask(dataDir, stored.originId, peers, taskDeps),
    new PeriodicTask({ name: "database_announcement", intervalMs: announceDatabaseMs, firstDelayMs: 0, work: announceDatabase }, taskDeps),
  ];
}

function expirySweep(config: Config, parts: NodeParts, { catalog, served }: ClusterParts, isMine: () => boolean): ExpirySweep {
  const { clock, random, logger, tasks, audit } = parts;
  const expired = (nowMs: number, signal: AbortSignal) => catalog.expired(nowMs, signal);
  const remove = async (path: string, signal: AbortSignal) => {
    const id = await served.repositories.removeExpired(path, signal);
    const repository = { storageName: config.cluster.storageName, relativePath: path, id };
    if (id !== undefined) audit?.write({ access: "write", caller: { user: "", action: "expiry" }, repository });
  };
  return new ExpirySweep({ clock, random, logger, tasks, expired, remove, isMine });
}

/**
 * One task tests the store again while it rejects writes, so that a node that started with a read-only store needs no restart. The other
 * removes the remains of interrupted uploads once a day.
 */
export function storeMaintenanceTasks(deps: MaintainStoreDeps): readonly PeriodicTask[] {
  const { store, storage, logger } = deps;
  const retest = async (signal: AbortSignal) => {
    if (storage.health.state !== "proven" && (await storage.selfTest(signal)).state === "proven")
      logger.info("the object store accepts writes again");
    // Without a request, the status of an idle node would show a stale failure forever.
    if (store.lastError) await readClusterId(store, signal).catch(() => {});
  };
  const sweep = async (signal: AbortSignal) => {
    const removed = await store.removeStaleUploads?.(signal);
    if (removed) logger.info("removed the remains of interrupted uploads", { removed });
  };
  const failureLog = { message: "object store housekeeping failed" };
  return [
    new PeriodicTask({ name: "store_recovery", intervalMs: selfTestEveryMs, firstDelayMs: 0, jitter: 0.5, work: retest, failureLog }, deps),
    new PeriodicTask(
      { name: "stale_uploads", intervalMs: sweepEveryMs, firstDelayMs: 0, jitter: 0, retry: sweepRetry, work: sweep, failureLog },
      deps,
    ),
  ];
}
