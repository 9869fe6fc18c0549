export { BlockRefTable } from "./block-ref-table.ts";
export { checkRefsDigest, digestOfRefs } from "./expected-refs.ts";
export { forbiddenUpdates, type PushRestrictions } from "./forbidden-updates.ts";
export { hiddenRefMatcher, visibleRefs, withoutHidden } from "./hidden-refs.ts";
export { defaultHead, initialHead } from "./initial-head.ts";
export type { LocalPack, PackLayer } from "./local-pack.ts";
export { mergedText } from "./merge-tables.ts";
export { mergeUpdates, repeatedRefs, type UpdatesToMerge } from "./merge-updates.ts";
export { isZeroOid, type ObjectFormat, oidLength, zeroOid } from "./object-format.ts";
export {
  checkTableSize,
  emptyRefTable,
  formatRef,
  maxRefTableBytes,
  type PackedRefTable,
  packedRefsHeader,
  parseRefTable,
  type SortedRefs,
} from "./packed-refs.ts";
export {
  changedProtection,
  isBranchPattern,
  isProtected,
  maxProtectedBranches,
  type ProtectedBranches,
  type ProtectionChange,
} from "./protected-branches.ts";
export { isFullOid, isRefName, maxRefNameBytes, otherMeaningOf, refNameExcess, shortRefName } from "./ref-name.ts";
export { RefOverlay } from "./ref-overlay.ts";
export { atomicFailure, badName, missingObjects, otherRejection, type RefProblem, type Rejection } from "./ref-problem.ts";
export { applyUpdates, type RefChange, RefStack } from "./ref-stack.ts";
export {
  distinctTips,
  hasRefs,
  listRefs,
  oidsByName,
  type RefEntry,
  type RefSnapshot,
  type RefView,
  type SymbolicRefs,
} from "./ref-table.ts";
export type { CommittedEntry, RefResult, RefUpdate } from "./ref-update.ts";
export { checkRevision, refPrefixes, resolveRevision } from "./revision.ts";
export { mayPointAt, planSymbolicRef } from "./symbolic-ref-plan.ts";
export { checkSameTargets, followSymbolicRefs, maxSymbolicRefs, noSymbolicRefs, resolveSymbolicRefs } from "./symbolic-refs.ts";
export { updatesBetween } from "./updates-between.ts";
