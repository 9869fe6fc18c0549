import type { ObjectStore } from "../../objectstore/index.ts";
import { type ProbedRepositoryStorage, readClusterId } from "../../storage/index.ts";
import { PeriodicTask, type TaskDeps } from "../../tasks/index.ts";

export interface MaintainStoreDeps extends TaskDeps {
  readonly store: ObjectStore;
  readonly storage: ProbedRepositoryStorage;
}

const probeEveryMs = 30_000;
const sweepEveryMs = 24 * 3_600_000;
const sweepRetry = { firstMs: 60_000, maxMs: 3_600_000 };

/**
 * One task tests the store again while it rejects writes, so that a node that started with a read-only store needs no restart. The other
 * removes the remains of interrupted uploads once a day.
 */
export function storeMaintenanceTasks(deps: MaintainStoreDeps): readonly PeriodicTask[] {
  const { store, storage, logger } = deps;
  const retest = async (signal: AbortSignal) => {
    if (storage.health.state !== "proven" && (await storage.probe(signal)).state === "proven")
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
    new PeriodicTask({ name: "store_recovery", intervalMs: probeEveryMs, firstDelayMs: 0, jitter: 0.5, work: retest, failureLog }, deps),
    new PeriodicTask(
      { name: "stale_uploads", intervalMs: sweepEveryMs, firstDelayMs: 0, jitter: 0, retry: sweepRetry, work: sweep, failureLog },
      deps,
    ),
  ];
}
