import { CodedError } from "../../base/index.ts";
import type { ArtifactDeps } from "../artifacts.ts";
import { markersCheckedKey, poolsPrefix } from "../keys.ts";
import { missingMarkers, writeMarkers } from "../markers.ts";
import { RepositoryScan, type ScannedRepository } from "../repository-scan.ts";
import { inBatches } from "./in-batches.ts";
import type { RetainedDeps } from "./retained-names.ts";

/**
 * Gives every repository of the store its markers, unless that has been done. Earlier versions wrote one marker for a fork, which may be
 * lost, and no end marks. So no collector may start before this has finished once.
 */
export async function checkMarkersOnce(deps: ArtifactDeps & RetainedDeps, signal: AbortSignal): Promise<void> {
  const { store } = deps;
  if (await hasKey(markersCheckedKey, deps, signal)) return;
  const scan = new RepositoryScan(deps);
  const check = async (repository: ScannedRepository) => {
    const newest = await scan.newest(repository, signal).catch(ignoreUnreadable);
    if (!newest) return;
    // The marker of a removed repository lets the collector find the evidence of its end.
    if (newest.state === "deleted" && !(await hasKey(`${poolsPrefix}${newest.poolId}/`, deps, signal))) return;
    await writeMarkers(store, await missingMarkers(newest, deps, signal), newest.path, signal);
  };
  for await (const page of scan.pages(signal)) await inBatches(page, check);
  await store.put(markersCheckedKey, new Uint8Array(), signal);
}

async function hasKey(prefix: string, { store }: RetainedDeps, signal: AbortSignal): Promise<boolean> {
  return (await store.list({ prefix, maxKeys: 1 }, signal)).objects.length > 0;
}

/** The collector of that repository's pool fails on the same record. The other pools need not wait for it. */
function ignoreUnreadable(error: unknown): undefined {
  if (!CodedError.is(error, "corrupt") && !CodedError.is(error, "failed_precondition")) throw error;
  return undefined;
}
