import { mapInSlices, runInSlices } from "../../base/index.ts";
import {
  atomicFailure,
  badName,
  hiddenRefMatcher,
  isRefName,
  isZeroOid,
  otherRejection,
  type RefUpdate,
  type Rejection,
  refNameExcess,
  repeatedRefs,
} from "../../refs/index.ts";
import type { ReceivePackOptions } from "../git.ts";
import type { RepositoryView } from "../repository-view.ts";
import type { PushRequest } from "./push-request.ts";

/** One command of a push. The first check that fails sets `refusal`. */
export interface PlannedChange extends RefUpdate {
  readonly isDelete: boolean;
  /** The client deletes a ref that neither it nor the repository has: nothing changes, and the result is `ok`. */
  readonly isNoop: boolean;
  refusal: Rejection | undefined;
}

/** Checks the commands of a push as far as that is possible without its objects. */
export async function planPush(
  view: RepositoryView,
  request: PushRequest,
  { hideRefs = [], isPush = true, isImport = false }: Pick<ReceivePackOptions, "hideRefs" | "isPush" | "isImport">,
): Promise<PlannedChange[]> {
  const isHidden = hiddenRefMatcher(hideRefs);
  const repeated = await runInSlices(repeatedRefs(request.changes));
  return await mapInSlices(request.changes, (change) => {
    const isDelete = isZeroOid(change.newOid);
    // Refs that exist, here or in imported history, keep their names.
    const excess = isImport || isDelete ? undefined : refNameExcess(change.ref);
    let refusal: Rejection | undefined;
    if (excess !== undefined && !view.refs.get(change.ref)) refusal = { ...badName, reason: `${badName.reason}: ${excess}` };
    else if (!isRefName(change.ref, isDelete)) refusal = badName;
    else if (repeated.has(change.ref)) refusal = otherRejection("multiple updates for ref not allowed");
    else if (isHidden?.(change.ref) || (!isDelete && isHidden?.(view.symbolicRefs.get(change.ref) ?? change.ref)))
      refusal = otherRejection(isDelete ? "deny deleting a hidden ref" : "deny updating a hidden ref");
    else if (isDelete && isPush && change.ref === view.head && view.refs.get(change.ref))
      refusal = otherRejection("deletion of the current branch prohibited");
    const isNoop = refusal === undefined && isDelete && isZeroOid(change.oldOid) && view.refs.get(change.ref) === undefined;
    return { ref: change.ref, oldOid: change.oldOid, newOid: change.newOid, isDelete, isNoop, refusal };
  });
}

/** In an atomic push, one refused command refuses all others. */
export function spreadRefusals(changes: readonly PlannedChange[], atomic: boolean): void {
  if (!atomic || changes.every((change) => change.refusal === undefined)) return;
  for (const change of changes) change.refusal ??= atomicFailure;
}
