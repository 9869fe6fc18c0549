import { runInSlices } from "../base/index.ts";
import {
  emptyRefTable,
  mergeUpdates,
  noSymbolicRefs,
  type ObjectFormat,
  type PackedRefTable,
  RefOverlay,
  type RefResult,
  RefStack,
  type RefUpdate,
  zeroOid,
} from "../refs/index.ts";

/** Builds the ref table of a new repository from any number of updates. `refs` is undefined if one of them is rejected. */
export async function initialRefs(
  updates: readonly RefUpdate[],
  format: ObjectFormat,
): Promise<{ readonly results: readonly RefResult[]; readonly refs: PackedRefTable | undefined }> {
  const empty = emptyRefTable(format);
  const overlay = new RefOverlay(empty, zeroOid(format), noSymbolicRefs);
  const { results } = await runInSlices(mergeUpdates(overlay, format, { updates, atomic: true, disconnected: new Set() }));
  if (results.some(({ status }) => status !== "ok")) return { results, refs: undefined };
  const changes = await runInSlices(overlay.changes());
  return { results, refs: (await runInSlices(RefStack.of(empty, format).updateSteps(changes))).newest };
}
