import { Backoff, CodedError } from "../../base/index.ts";
import type { ObjectStore, openObjectStore } from "../../objectstore/index.ts";
import type { Metrics, Tracer } from "../../observability/index.ts";
import type { TaskDeps } from "../../tasks/index.ts";

export interface OpenClusterStoreDeps extends TaskDeps {
  readonly metrics: Metrics;
  readonly tracer?: Tracer | undefined;
  readonly openStore: typeof openObjectStore;
  readonly onWaiting: (reason: string) => void;
}

/**
 * Opens the cluster's object store. A node that has `servedBefore` waits until the store's directory is there: its disk may not be mounted
 * yet, and an empty directory in its place would become a new, empty cluster. Errors: `bad_config`, `store_unavailable`.
 */
export async function openClusterStore(
  url: string,
  { servedBefore, publicEndpoint }: { readonly servedBefore: boolean; readonly publicEndpoint: string | undefined },
  deps: OpenClusterStoreDeps,
  signal: AbortSignal,
): Promise<ObjectStore> {
  const backoff = new Backoff({ firstMs: 200, maxMs: 5000 }, deps);
  for (;;) {
    try {
      return await deps.openStore(url, deps, { create: !servedBefore, publicEndpoint });
    } catch (error) {
      if (!servedBefore || !CodedError.is(error, "store_unavailable")) throw error;
      deps.onWaiting(`the object store: ${error.message}`);
      deps.logger.warn("the object store is not there; to begin a new cluster, remove the file cluster-id from the data directory", {
        error,
      });
    }
    await backoff.wait(signal);
  }
}
