import { firstOfIncarnation } from "../lifecycle/incarnation-span.ts";
import type { Generation } from "../records/generation.ts";
import { checksumFormat } from "../records/generation-codec.ts";
import { forkMarkersPrefix } from "../records/keys.ts";
import { missingMarkers, writeMarkers } from "../records/markers.ts";
import { type Findings, mergeFindings, repairable } from "./findings.ts";
import type { SlotReadDeps } from "./stored-slot.ts";

/** Checks the markers that tell collectors that a live repository uses its pool. Their bodies matter only until its first record exists. */
export async function checkMarkers(newest: Generation, repair: boolean, deps: SlotReadDeps, signal: AbortSignal): Promise<Findings> {
  const found: Findings[] = [];
  for (const key of await missingMarkers(newest, deps, signal)) {
    if (!repair && (await mayPredateMarker(key, newest, deps, signal))) continue;
    const write = async () => {
      await writeMarkers(deps.store, [key], newest.path, signal);
      return "written again";
    };
    found.push(await repairable(`the marker ${key} is missing`, repair, write));
  }
  return mergeFindings(found);
}

/** Earlier releases wrote no second marker for a fork, so its absence is no damage there. The next collection writes it. */
async function mayPredateMarker(key: string, newest: Generation, deps: SlotReadDeps, signal: AbortSignal): Promise<boolean> {
  return key.startsWith(forkMarkersPrefix(newest.poolId)) && (await firstOfIncarnation(newest, deps, signal)).format < checksumFormat;
}
