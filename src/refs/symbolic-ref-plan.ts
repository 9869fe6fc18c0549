import { type ByteString, CodedError } from "../base/index.ts";
import { zeroOid } from "./object-format.ts";
import { isProtected, type ProtectedBranches } from "./protected-branches.ts";
import { isRefName } from "./ref-name.ts";
import { RefOverlay } from "./ref-overlay.ts";
import type { RefEntry, RefSnapshot, SymbolicRefs } from "./ref-table.ts";

/** The changes that set or delete a symbolic ref. */
export interface SymbolicRefPlan {
  /** The resulting symbolic refs, sorted. */
  readonly symbolicRefs: SymbolicRefs;
  /** The resulting HEAD: it follows a branch that becomes symbolic. */
  readonly head: ByteString;
  /** The regular ref that the symbolic ref replaces. */
  readonly replaced: RefEntry | undefined;
}

/**
 * Plans to point the symbolic ref `name` at `target`, or to delete it if there is no target. A symbolic target is resolved first. Undefined
 * if there is nothing to change. Errors: `invalid_argument`, `not_found`; `failed_precondition` if the name belongs to a ref whose value
 * differs from the target's, has a directory/file conflict with another ref, or is a protected symbolic ref already.
 */
export function planSymbolicRef(
  before: RefSnapshot & { readonly protectedBranches: ProtectedBranches },
  name: ByteString,
  target: ByteString | undefined,
): SymbolicRefPlan | undefined {
  const { symbolicRefs, head } = before;
  const resolved = target === undefined ? undefined : (symbolicRefs.get(target) ?? target);
  if (symbolicRefs.has(name) && symbolicRefs.get(name) !== resolved && isProtected(before.protectedBranches, name)) {
    throw new CodedError("failed_precondition", "protected branch: its symbolic ref cannot be changed or removed", { ref: name });
  }
  if (resolved === undefined) {
    if (!symbolicRefs.has(name)) throw new CodedError("not_found", "the repository has no such symbolic ref", { ref: name });
    return { symbolicRefs: new Map([...symbolicRefs].filter(([other]) => other !== name)), head, replaced: undefined };
  }
  checkNames(name, resolved);
  if (symbolicRefs.get(name) === resolved) return undefined;
  const replaced = symbolicRefs.has(name) ? undefined : refToReplace(before, name, resolved);
  const follow = (ref: ByteString) => (ref === name ? resolved : ref);
  const next = new Map([...symbolicRefs].map(([other, ref]) => [other, follow(ref)])).set(name, resolved);
  return { symbolicRefs: new Map([...next].sort(([a], [b]) => (a < b ? -1 : 1))), head: follow(head), replaced };
}

/** Whether `name` may point at `target`. A branch may only point at a branch, since it must resolve to a commit. */
export function mayPointAt(name: ByteString, target: ByteString): boolean {
  return isRefName(name) && isRefName(target) && name !== target && (isBranch(target) || !isBranch(name));
}

function isBranch(ref: ByteString): boolean {
  return ref.startsWith("refs/heads/");
}

function checkNames(name: ByteString, target: ByteString): void {
  if (mayPointAt(name, target)) return;
  const reason =
    name === target
      ? "a symbolic ref cannot point to itself"
      : isRefName(name) && isRefName(target)
        ? "a branch can only point to another branch"
        : "a symbolic ref and its target need names that git accepts, below refs/";
  throw new CodedError("invalid_argument", reason, { ref: name, target });
}

/** A symbolic ref replaces a regular one only if nothing is lost. */
function refToReplace({ refs, symbolicRefs, objectFormat }: RefSnapshot, name: ByteString, target: ByteString): RefEntry | undefined {
  const replaced = refs.get(name);
  if (replaced) {
    if (replaced.oid === refs.get(target)?.oid) return replaced;
    const message = "the ref exists and differs from the target: push to the target what it lacks, then delete the ref";
    throw new CodedError("failed_precondition", message, { ref: name, target });
  }
  const conflict = new RefOverlay(refs, zeroOid(objectFormat), symbolicRefs).conflictWith(name);
  if (conflict === undefined) return undefined;
  throw new CodedError("failed_precondition", "the name cannot exist beside that of another ref", { ref: name, conflict });
}
