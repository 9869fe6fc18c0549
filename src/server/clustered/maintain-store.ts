import type { Clock, Random } from "../../base/index.ts";
import type { Logger } from "../../observability/index.ts";
import { type ObjectStore, type ProbedRepositoryStorage, readClusterId } from "../../storage/index.ts";

export interface MaintainStoreDeps {
  readonly store: ObjectStore;
  readonly storage: ProbedRepositoryStorage;
  readonly clock: Clock;
  readonly random: Random;
  readonly logger: Logger;
}

const probeEveryMs = 30_000;
const sweepEveryMs = 24 * 3_600_000;

/**
 * Maintains the object store until `signal` aborts. Probes it again while it rejects writes, so that a node that started with a read-only
 * store needs no restart, and once a day removes the remains of interrupted uploads. Never rejects.
 */
export async function maintainStore(deps: MaintainStoreDeps, signal: AbortSignal): Promise<void> {
  const { store, storage, clock, random, logger } = deps;
  let sweepAtMs = clock.monotonic();
  while (!signal.aborted) {
    try {
      if (storage.health.state !== "proven" && (await storage.probe(signal)).state === "proven")
        logger.info("the object store accepts writes again");
      // Without a request, the status of an idle node would show a stale failure forever.
      if (store.lastError) await readClusterId(store, signal).catch(() => {});
      if (clock.monotonic() >= sweepAtMs) {
        sweepAtMs += sweepEveryMs;
        const removed = await store.removeStaleUploads?.(signal);
        if (removed) logger.info("removed the remains of interrupted uploads", { removed });
      }
    } catch (error) {
      if (!signal.aborted) logger.warn("object store housekeeping failed", { error });
    }
    await clock.sleep(probeEveryMs * (0.5 + random.float()), signal).catch(() => {});
  }
}
