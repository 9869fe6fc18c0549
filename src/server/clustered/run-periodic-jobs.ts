import type { Catalog } from "../../catalog/index.ts";
import type { Config } from "../../config/index.ts";
import { ExpirySweep, GarbageSweep } from "../../maintenance/index.ts";
import type { ClusteredRepositories } from "../../repository/index.ts";
import { changeMarkFormat, type ObjectStore, type ProbedRepositoryStorage, SweepMarks } from "../../storage/index.ts";
import { reconcileCatalog } from "../database/reconcile-catalog.ts";
import type { NodeParts } from "../node-parts.ts";

export interface PeriodicJobsDeps {
  readonly node: NodeParts;
  readonly store: ObjectStore;
  readonly storage: ProbedRepositoryStorage;
  readonly catalog: Catalog;
  readonly repositories: ClusteredRepositories;
  /** The newest record format that this node may write. It allows for peers that it has not met since its start. */
  readonly writableFormat: () => number;
  readonly originId: string;
}

const defaultFullPassIntervalMs = 30 * 24 * 3_600_000;

/**
 * Collects garbage, removes expired repositories and reconciles the catalog until `signal` aborts. Each share of that work runs on one node
 * at a time. Never rejects.
 */
export async function runPeriodicJobs(config: Config, deps: PeriodicJobsDeps, signal: AbortSignal): Promise<void> {
  const { node, store, storage, catalog, repositories, writableFormat, originId } = deps;
  const { gcIntervalMs, fullPassIntervalMs = defaultFullPassIntervalMs } = config.storage;
  const { storageName } = config.cluster;
  const isMine = (key: string) => node.views.current.ring.owners(key, 1)[0]?.name === node.name;
  // A capped format keeps a rollback open, and no node of this version would witness the writes after it.
  const areMarksComplete = () => writableFormat() >= changeMarkFormat;
  const marks = new SweepMarks({ ...node, store });
  const garbage = new GarbageSweep({ intervalMs: gcIntervalMs, fullPassIntervalMs }, { ...node, storage, marks, isMine, areMarksComplete });
  const expiry = new ExpirySweep({
    ...node,
    expired: (nowMs, limited) => catalog.expired(nowMs, limited),
    remove: async (path, limited) => {
      const id = await repositories.removeExpired(path, limited);
      const repository = { storageName, relativePath: path, id };
      if (id !== undefined) node.audit?.write({ access: "write", caller: { user: "", action: "expiry" }, repository });
    },
    isMine: () => isMine("expired repositories"),
  });
  const reconciling = { node: node.name, clusterId: originId, intervalMs: config.catalog.reconcileIntervalMs, fullPassIntervalMs };
  await Promise.all([garbage.run(signal), expiry.run(signal), reconcileCatalog(reconciling, { ...node, store, areMarksComplete }, signal)]);
}
