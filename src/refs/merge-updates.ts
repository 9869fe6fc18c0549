import type { ByteString, Steps } from "../base/index.ts";
import { type ObjectFormat, zeroOid } from "./object-format.ts";
import { isRefName } from "./ref-name.ts";
import type { RefOverlay } from "./ref-overlay.ts";
import { atomicFailure, badName, missingObjects, otherRejection, type Rejection } from "./ref-problem.ts";
import type { RefResult, RefUpdate } from "./ref-update.ts";
import { followSymbolicRefs } from "./symbolic-refs.ts";

/** The ref updates of a push. */
export interface UpdatesToMerge {
  readonly updates: readonly RefUpdate[];
  readonly atomic: boolean;
  /** The refs whose new value is not connected on this base. */
  readonly disconnected: ReadonlySet<ByteString>;
  /** The result of `forbiddenUpdates` on this base. Default: none. */
  readonly forbidden?: ReadonlyMap<ByteString, Rejection>;
}

/**
 * Applies updates to `overlay`. Each ref must have the old value that its update names. `applied` counts the updates
 * that change a ref.
 */
export function* mergeUpdates(
  overlay: RefOverlay,
  format: ObjectFormat,
  push: UpdatesToMerge,
): Steps<{ readonly results: readonly RefResult[]; readonly applied: number }> {
  const zero = zeroOid(format);
  const { symbolicRefs } = overlay;
  const { updates, report } = followSymbolicRefs(push.updates, symbolicRefs);
  const disconnected = new Set([...push.disconnected].map((ref) => symbolicRefs.get(ref) ?? ref));
  const repeated = yield* repeatedRefs(updates);
  const reasons = new Map<RefUpdate, Rejection>();
  const undo: (() => void)[] = [];
  /** Returns the work that it took, which grows with the name. */
  const tryApply = (update: RefUpdate) => {
    const reason = repeated.has(update.ref)
      ? otherRejection("multiple updates for this ref in one push")
      : (rejectionReason(overlay, zero, update, disconnected) ?? push.forbidden?.get(update.ref));
    if (reason !== undefined) reasons.set(update, reason);
    else if (overlay.oid(update.ref) !== update.newOid) undo.push(overlay.set(update));
    return 2 + (update.ref.length >> 3);
  };
  // Deletions come first, because they resolve directory/file conflicts with refs that the same push creates. A symbolic ref is deleted
  // before its target changes.
  const deletions = updates.filter(({ newOid }) => newOid === zero);
  for (const update of deletions) if (symbolicRefs.has(update.ref)) yield tryApply(update);
  for (const update of deletions) if (!symbolicRefs.has(update.ref)) yield tryApply(update);
  for (const update of updates) if (update.newOid !== zero) yield tryApply(update);
  if (push.atomic && reasons.size > 0) {
    for (const revert of undo.splice(0).reverse()) {
      revert();
      yield 1;
    }
    for (const update of updates) if (!reasons.has(update)) reasons.set(update, atomicFailure);
  }
  const results = updates.map((update): RefResult => {
    const reason = reasons.get(update);
    return reason === undefined ? { ref: update.ref, status: "ok" } : { ref: update.ref, status: "rejected", ...reason };
  });
  return { results: report(results), applied: undo.length };
}

/** The refs that more than one update names. */
export function* repeatedRefs(updates: readonly Pick<RefUpdate, "ref">[]): Steps<ReadonlySet<ByteString>> {
  const seen = new Set<ByteString>();
  const repeated = new Set<ByteString>();
  for (const { ref } of updates) {
    const { size } = seen;
    if (seen.add(ref).size === size) repeated.add(ref);
    yield 1;
  }
  return repeated;
}

/**
 * Returns the reason why an update is refused, or undefined if it is valid. The ref must have the old value that the
 * client names, even if it has the new value already. Otherwise two clients that create the same ref would both get
 * `ok`.
 */
function rejectionReason(
  overlay: RefOverlay,
  zero: string,
  update: RefUpdate,
  disconnected: ReadonlySet<ByteString>,
): Rejection | undefined {
  const { ref, oldOid, newOid, peeledOid } = update;
  const isOid = (oid: string) => oid === zero || (oid.length === zero.length && /^[0-9a-f]+$/.test(oid));
  if (!isOid(oldOid) || !isOid(newOid) || (peeledOid !== undefined && !isOid(peeledOid))) return otherRejection("malformed object id");
  if (newOid !== zero && !isRefName(ref)) return badName;
  const current = overlay.oid(ref);
  if (current !== oldOid) {
    if (oldOid === zero) return { problem: "exists", reason: "failed to update ref: reference already exists; fetch first" };
    const actual = current === zero ? "it does not exist" : `is at ${current}`;
    return { problem: "elsewhere", reason: `failed to update ref: expected ${oldOid} but ${actual}; fetch first` };
  }
  if (newOid === zero || newOid === current) return undefined;
  const conflict = current === zero ? overlay.conflictWith(ref) : undefined;
  if (conflict !== undefined) return { problem: "name conflict", reason: `directory/file conflict with ${conflict}` };
  return disconnected.has(ref) ? missingObjects : undefined;
}
