import { type ByteString, CodedError } from "../base/index.ts";
import { zeroOid } from "./object-format.ts";
import { isRefName } from "./ref-name.ts";
import { RefOverlay } from "./ref-overlay.ts";
import type { RefEntry, RefSnapshot, SymbolicRefs } from "./ref-table.ts";

/** What it takes to make or remove a symbolic ref. */
export interface SymbolicRefPlan {
  /** The symbolic refs from then on, in order. */
  readonly symbolicRefs: SymbolicRefs;
  /** HEAD from then on: it follows a branch that becomes symbolic. */
  readonly head: ByteString;
  /** The ref whose place the symbolic ref takes. */
  readonly replaced: RefEntry | undefined;
}

/**
 * Plans to let the symbolic ref `name` lead to `target`, or to remove it without a target. One that would lead to another symbolic ref leads
 * to the target of that. Undefined if there is nothing to change. Errors: `invalid_argument`, `not_found`; `failed_precondition` if the name
 * belongs to a ref with another value than the target, or cannot exist beside another ref.
 */
export function planSymbolicRef(before: RefSnapshot, name: ByteString, target: ByteString | undefined): SymbolicRefPlan | undefined {
  const { symbolicRefs, head } = before;
  if (target === undefined) {
    if (!symbolicRefs.has(name)) throw new CodedError("not_found", "the repository has no such symbolic ref", { ref: name });
    return { symbolicRefs: new Map([...symbolicRefs].filter(([other]) => other !== name)), head, replaced: undefined };
  }
  const end = symbolicRefs.get(target) ?? target;
  checkNames(name, end);
  if (symbolicRefs.get(name) === end) return undefined;
  const replaced = symbolicRefs.has(name) ? undefined : refToReplace(before, name, end);
  const follow = (ref: ByteString) => (ref === name ? end : ref);
  const next = new Map([...symbolicRefs].map(([other, ref]) => [other, follow(ref)])).set(name, end);
  return { symbolicRefs: new Map([...next].sort(([a], [b]) => (a < b ? -1 : 1))), head: follow(head), replaced };
}

/** Whether one ref may lead to the other. A branch leads only to a branch, since it must name a commit. */
export function mayLeadTo(name: ByteString, target: ByteString): boolean {
  return isRefName(name) && isRefName(target) && name !== target && (isBranch(target) || !isBranch(name));
}

function isBranch(ref: ByteString): boolean {
  return ref.startsWith("refs/heads/");
}

function checkNames(name: ByteString, end: ByteString): void {
  if (mayLeadTo(name, end)) return;
  const reason =
    name === end
      ? "a symbolic ref cannot point to itself"
      : isRefName(name) && isRefName(end)
        ? "a branch can only point to another branch"
        : "a symbolic ref and its target need names that git accepts, below refs/";
  throw new CodedError("invalid_argument", reason, { ref: name, target: end });
}

/** A ref gives way to a symbolic one only if that loses nothing. */
function refToReplace({ refs, symbolicRefs, objectFormat }: RefSnapshot, name: ByteString, end: ByteString): RefEntry | undefined {
  const replaced = refs.get(name);
  if (replaced) {
    if (replaced.oid === refs.get(end)?.oid) return replaced;
    const message = "the ref exists and differs from the target: push to the target what it lacks, then delete the ref";
    throw new CodedError("failed_precondition", message, { ref: name, target: end });
  }
  const conflict = new RefOverlay(refs, zeroOid(objectFormat), symbolicRefs).conflictWith(name);
  if (conflict === undefined) return undefined;
  throw new CodedError("failed_precondition", "the name cannot exist beside that of another ref", { ref: name, conflict });
}
