import { CodedError } from "../base/index.ts";
import { isZeroOid } from "./object-format.ts";
import type { RefStack } from "./ref-stack.ts";
import type { SymbolicRefs } from "./ref-table.ts";
import type { RefResult, RefUpdate } from "./ref-update.ts";

/** Maximum symbolic refs of a repository in an object store, since each of its records lists them all. */
export const maxSymbolicRefs = 100;

/** For repositories without symbolic refs. */
export const noSymbolicRefs: SymbolicRefs = new Map();

/** The refs as clients see them: a symbolic ref has the value of its target. Without a target, it is not listed. */
export function resolveSymbolicRefs(refs: RefStack, symbolicRefs: SymbolicRefs): RefStack {
  const updates: RefUpdate[] = [];
  for (const [ref, target] of symbolicRefs) {
    const entry = refs.get(target);
    if (entry) updates.push({ ref, oldOid: "", newOid: entry.oid, ...(entry.peeled === undefined ? {} : { peeledOid: entry.peeled }) });
  }
  return refs.update(updates);
}

/** The updates of a push with symbolic refs dereferenced. */
export interface FollowedUpdates {
  /** An update of a symbolic ref is one of its target, and equal updates of one target are one. */
  readonly updates: readonly RefUpdate[];
  /** Maps the results of `updates` back to the ref names that the client used. */
  readonly report: (results: readonly RefResult[]) => readonly RefResult[];
}

/** Dereferences the symbolic refs in a push's updates. Deleting a symbolic ref does not affect its target. */
export function followSymbolicRefs(updates: readonly RefUpdate[], symbolicRefs: SymbolicRefs): FollowedUpdates {
  if (symbolicRefs.size === 0 || !updates.some(({ ref }) => symbolicRefs.has(ref))) return { updates, report: (results) => results };
  const targets = new Set(symbolicRefs.values());
  const followed: RefUpdate[] = [];
  const positions = new Map<string, number>();
  const positionOf = updates.map((update) => {
    const target = symbolicRefs.has(update.ref) && !isZeroOid(update.newOid) ? symbolicRefs.get(update.ref) : undefined;
    const ref = target ?? update.ref;
    if (!targets.has(ref)) return followed.push(update) - 1;
    const key = `${update.oldOid} ${update.newOid} ${ref}`;
    const known = positions.get(key);
    if (known !== undefined) return known;
    positions.set(key, followed.length);
    return followed.push(target === undefined ? update : { ...update, ref }) - 1;
  });
  const report = (results: readonly RefResult[]) =>
    updates.map(({ ref }, index): RefResult => {
      const result = results[positionOf[index] as number] as RefResult;
      return result.ref === ref ? result : { ...result, ref };
    });
  return { updates: followed, report };
}

/** Throws `conflict` if an update would now move another ref than it did with the symbolic refs that were `seen`. */
export function checkSameTargets(updates: readonly RefUpdate[], seen: SymbolicRefs, now: SymbolicRefs): void {
  const redirected = now.size + seen.size === 0 ? undefined : updates.find(({ ref }) => now.get(ref) !== seen.get(ref));
  if (redirected) throw new CodedError("conflict", "a symbolic ref changed during the push; try again", { ref: redirected.ref });
}
