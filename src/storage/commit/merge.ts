import type { Steps } from "../../base/index.ts";
import {
  mergeUpdates,
  RefOverlay,
  type RefResult,
  type RefSnapshot,
  type RefUpdate,
  type SymbolicRefs,
  type UpdatesToMerge,
  zeroOid,
} from "../../refs/index.ts";

export interface MergedGroup {
  readonly pushes: readonly { readonly results: readonly RefResult[]; readonly changes: boolean }[];
  /** The combined changes of all pushes, with the old values that `refs` has. */
  readonly changes: readonly RefUpdate[];
  /** Those that no push has deleted. */
  readonly symbolicRefs: SymbolicRefs;
  /** Whether the pushes change nothing. */
  readonly isEmpty: boolean;
}

/** Applies pushes to refs, in order. Pure. */
export function* mergeGroup(
  { refs, symbolicRefs, objectFormat }: Omit<RefSnapshot, "head">,
  pushes: readonly UpdatesToMerge[],
): Steps<MergedGroup> {
  const overlay = new RefOverlay(refs, zeroOid(objectFormat), symbolicRefs);
  const merged: MergedGroup["pushes"][number][] = [];
  for (const push of pushes) {
    const { results, applied } = yield* mergeUpdates(overlay, objectFormat, push);
    merged.push({ results, changes: applied > 0 });
  }
  const changes = yield* overlay.changes();
  const isEmpty = changes.length === 0 && overlay.symbolicRefs === symbolicRefs;
  return { pushes: merged, changes, symbolicRefs: overlay.symbolicRefs, isEmpty };
}
