import type { NodeParts } from "../node-parts.ts";

type WatchCacheDeps = Pick<NodeParts, "clock" | "logger" | "status"> & { readonly cache: { trouble(): Promise<string> } };

const intervalMs = 5000;

/** Writes to `status` whether the cache can take repositories. */
export async function checkCache({ cache, status, logger }: WatchCacheDeps): Promise<void> {
  const trouble = await cache.trouble();
  if (trouble !== "" && status.cacheTrouble === "") logger.error("the cache can take no repositories", { reason: trouble });
  status.cacheTrouble = trouble;
}

/** Checks the cache until `signal` aborts. */
export async function watchCache(deps: WatchCacheDeps, signal: AbortSignal): Promise<void> {
  for (;;) {
    await deps.clock.sleep(intervalMs, signal).catch(() => {});
    if (signal.aborted) return;
    await checkCache(deps);
  }
}
