import { runSteps } from "../../../base/index.ts";
import { mergeUpdates, RefOverlay, type RefResult, type RefSnapshot, zeroOid } from "../../../refs/index.ts";
import type { WriteRequest } from "../../write/write-request.ts";

/** How to serve a set of concurrent pushes. */
export interface BatchPlan<T> {
  /** They change different refs, and each can succeed beside the others. */
  readonly together: readonly T[];
  /** They conflict with a push in this batch, so they depend on its outcome. */
  readonly later: readonly T[];
  /** Their old values are stale, so their objects need no check. */
  readonly refused: ReadonlyMap<T, readonly RefResult[]>;
  /** Only some of their refs can move. */
  readonly alone: readonly T[];
}

/** Decides from the refs alone which pushes can be batched. Pure. */
export function planBatch<T extends { readonly request: Pick<WriteRequest, "commands" | "atomic"> }>(
  { refs, symbolicRefs, objectFormat }: Omit<RefSnapshot, "head">,
  members: readonly T[],
): BatchPlan<T> {
  const zero = zeroOid(objectFormat);
  const overlay = new RefOverlay(refs, zero, symbolicRefs);
  const moved = ({ request }: T) => request.commands.map(({ ref }) => symbolicRefs.get(ref) ?? ref);
  const taken = new Set<string>();
  const [together, later, alone]: [T[], T[], T[]] = [[], [], []];
  const refused = new Map<T, readonly RefResult[]>();
  const merge = (onto: RefOverlay, { request }: T, atomic: boolean) =>
    runSteps(mergeUpdates(onto, objectFormat, { updates: request.commands, atomic, disconnected: new Set() })).results;
  for (const member of members) {
    const results = merge(new RefOverlay(refs, zero, symbolicRefs), member, member.request.atomic);
    const accepted = results.filter(({ status }) => status === "ok").length;
    if (accepted === 0) refused.set(member, results);
    else if (accepted < results.length) alone.push(member);
    else if (moved(member).some((ref) => taken.has(ref)) || !merge(overlay, member, true).every(({ status }) => status === "ok")) {
      later.push(member);
    } else {
      together.push(member);
      for (const ref of moved(member)) taken.add(ref);
    }
  }
  return { together, later, refused, alone };
}
