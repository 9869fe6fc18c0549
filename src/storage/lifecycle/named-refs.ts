import { type ByteString, CodedError, displayText } from "../../base/index.ts";
import { initialHead, noSymbolicRefs, RefOverlay, type RefUpdate, refPrefixes, zeroOid } from "../../refs/index.ts";
import { noRefs, type RefState, valueIn } from "./ref-diff.ts";

/**
 * The state of a repository, or of a new one, in which only the named refs are as in `restored`. A name may be short. Errors: `not_found`
 * if neither has it; `invalid_argument` if it is ambiguous; `failed_precondition` if the result conflicts with a ref that is not named.
 */
export function withNamedRefs(repository: RefState | undefined, restored: RefState, names: readonly ByteString[]): RefState {
  const current = repository ?? { ...restored, refs: noRefs(restored.refs.format), symbolicRefs: noSymbolicRefs };
  const fullNames = new Set(names.flatMap((name) => withTarget(fullName(name, current, restored), current, restored)));
  const zero = zeroOid(current.refs.format);
  const updates = Array.from(fullNames, (ref): RefUpdate => {
    const { oid = zero, peeled } = restored.refs.get(ref) ?? {};
    return { ref, oldOid: current.refs.get(ref)?.oid ?? zero, newOid: oid, ...(peeled !== undefined && { peeledOid: peeled }) };
  });
  const refs = current.refs.update(updates.filter(({ oldOid, newOid }) => oldOid !== newOid));
  const symbolic = [
    ...[...current.symbolicRefs].filter(([name]) => !fullNames.has(name)),
    ...[...restored.symbolicRefs].filter(([name]) => fullNames.has(name)),
  ];
  const symbolicRefs = new Map(symbolic.sort(([a], [b]) => (a < b ? -1 : 1)));
  // As after a push, the first branches of a repository set its HEAD.
  const choosesHead = !repository || (!current.headChosen && initialHead(current.refs) === undefined);
  const head = choosesHead ? (refs.get(restored.head) ? restored.head : (initialHead(refs) ?? current.head)) : current.head;
  const result = { refs, symbolicRefs, head: symbolicRefs.get(head) ?? head, headChosen: current.headChosen };
  checkConflicts(fullNames, result);
  return result;
}

/** Like `git push`, this refuses a short name that matches several refs. */
function fullName(name: ByteString, current: RefState, restored: RefState): ByteString {
  if (name === "HEAD") throw new CodedError("invalid_argument", "name the branch instead of HEAD, which gitaly repo set changes");
  const matches = refPrefixes.map((prefix) => prefix + name).filter((ref) => valueIn(current, ref) ?? valueIn(restored, ref));
  const [match] = matches;
  if (match === undefined) throw new CodedError("not_found", `neither the repository nor that generation has ${displayText(name)}`);
  if (match === name || matches.length === 1) return match;
  throw new CodedError("invalid_argument", `${displayText(name)} is ambiguous; name ${matches.map(displayText).join(" or ")}`);
}

/** A symbolic ref that has not changed stands for its target. One that returns brings its target, unless that exists. */
function withTarget(name: ByteString, current: RefState, restored: RefState): ByteString[] {
  const target = restored.symbolicRefs.get(name);
  return target !== undefined && (current.symbolicRefs.get(name) === target || !valueIn(current, target)) ? [name, target] : [name];
}

function checkConflicts(names: ReadonlySet<ByteString>, result: RefState): void {
  const { refs, symbolicRefs } = result;
  const conflict = (name: ByteString, other: ByteString) =>
    new CodedError("failed_precondition", `${displayText(name)} cannot be restored while ${displayText(other)} stays; name that ref too`);
  for (const [name, target] of symbolicRefs) {
    if (symbolicRefs.has(target)) throw names.has(name) ? conflict(name, target) : conflict(target, name);
  }
  const overlay = new RefOverlay(refs, zeroOid(refs.format), symbolicRefs);
  for (const name of names) {
    const other = valueIn(result, name) && overlay.conflictWith(name);
    if (other !== undefined) throw conflict(name, other);
  }
}
