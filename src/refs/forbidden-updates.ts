import { type ByteString, forEachInSlices } from "../base/index.ts";
import { isZeroOid } from "./object-format.ts";
import { isProtected, type ProtectedBranches } from "./protected-branches.ts";
import type { Rejection } from "./ref-problem.ts";
import type { SymbolicRefs } from "./ref-table.ts";
import type { RefUpdate } from "./ref-update.ts";

/** Git's `receive.denyDeletes` and `receive.denyNonFastForwards`. They apply to all branches. */
export interface PushRestrictions {
  readonly denyDeletes: boolean;
  readonly denyNonFastForwards: boolean;
}

/** What decides whether a branch may be deleted or rewound. */
export interface BranchRules {
  readonly protectedBranches: ProtectedBranches;
  readonly symbolicRefs: SymbolicRefs;
  /** Undefined if they do not apply to this write. */
  readonly restrictions: PushRestrictions | undefined;
}

/** Whether the update's new commit has its old one in its history. */
export type FastForwardCheck = (update: RefUpdate) => Promise<boolean>;

const forbid = (reason: string): Rejection => ({ problem: "forbidden", reason });
const byProtection = {
  deletion: forbid("protected branch: deletion is not allowed"),
  rewind: forbid("protected branch: force-push is not allowed"),
};
/** In the words of `git receive-pack`. */
const byRestriction = { deletion: forbid("deletion prohibited"), rewind: forbid("non-fast-forward") };

/**
 * Finds the deletions and non-fast-forward updates that the rules forbid. The keys are the refs that would change: an update of a symbolic
 * ref changes its target, and a deletion the symbolic ref itself.
 */
export async function forbiddenUpdates(
  updates: readonly RefUpdate[],
  { protectedBranches, symbolicRefs, restrictions }: BranchRules,
  isFastForward: FastForwardCheck,
): Promise<ReadonlyMap<ByteString, Rejection>> {
  const forbidden = new Map<ByteString, Rejection>();
  if (protectedBranches.length === 0 && !restrictions?.denyDeletes && !restrictions?.denyNonFastForwards) return forbidden;
  // Whatever happens to a target also happens to its protected aliases.
  const aliased = new Set([...symbolicRefs].filter(([alias]) => isProtected(protectedBranches, alias)).map(([, target]) => target));
  const toCheck: { readonly update: RefUpdate; readonly ref: ByteString; readonly rejection: Rejection }[] = [];
  await forEachInSlices(updates, (update) => {
    const isDeletion = isZeroOid(update.newOid);
    const ref = isDeletion ? update.ref : (symbolicRefs.get(update.ref) ?? update.ref);
    if (!ref.startsWith("refs/heads/") || (!isDeletion && (isZeroOid(update.oldOid) || update.oldOid === update.newOid))) return;
    const isRestricted = isDeletion ? restrictions?.denyDeletes : restrictions?.denyNonFastForwards;
    const rejections = aliased.has(ref) || isProtected(protectedBranches, ref) ? byProtection : isRestricted ? byRestriction : undefined;
    if (rejections && isDeletion) forbidden.set(ref, rejections.deletion);
    else if (rejections) toCheck.push({ update, ref, rejection: rejections.rewind });
  });
  for (const { update, ref, rejection } of toCheck) if (!(await isFastForward(update))) forbidden.set(ref, rejection);
  return forbidden;
}
