import { nextSlice, runInSlices } from "../base/index.ts";
import {
  applyUpdates,
  emptyRefTable,
  mergeUpdates,
  noSymbolicRefs,
  type ObjectFormat,
  type PackedRefTable,
  RefOverlay,
  type RefResult,
  type RefUpdate,
  zeroOid,
} from "../refs/index.ts";

/** The event loop runs after this many refs. */
const batchSize = 20_000;

/** Builds the ref table of a new repository from any number of updates. `refs` is undefined if one of them is rejected. */
export async function initialRefs(
  updates: readonly RefUpdate[],
  format: ObjectFormat,
): Promise<{ readonly results: readonly RefResult[]; readonly refs: PackedRefTable | undefined }> {
  let refs = emptyRefTable(format);
  const overlay = new RefOverlay(refs, zeroOid(format), noSymbolicRefs);
  const { results } = await runInSlices(mergeUpdates(overlay, format, { updates, atomic: true, disconnected: new Set() }));
  if (results.some(({ status }) => status !== "ok")) return { results, refs: undefined };
  const changes = await runInSlices(overlay.changes());
  for (let at = 0; at < changes.length; at += batchSize) {
    refs = applyUpdates(refs, changes.slice(at, at + batchSize), format);
    await nextSlice();
  }
  return { results, refs };
}
