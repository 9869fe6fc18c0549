import { type ByteString, CodedError } from "../../../base/index.ts";
import { planSymbolicRef, zeroOid } from "../../../refs/index.ts";
import type { DiskView } from "../disk-repository.ts";
import { protectedBranchesOf } from "../protection-config.ts";
import { writeHead } from "./head-file.ts";
import { RefMove, type RefMoveDeps } from "./ref-move.ts";
import type { RefUpdaterTarget } from "./ref-updater.ts";
import { writeSymbolicRef } from "./symbolic-ref-file.ts";

/** Lets the symbolic ref `ref` lead to `target`; without one, removes it. Errors: those of `planSymbolicRef`; `conflict`. */
export async function setSymbolicRef(
  moveTarget: RefUpdaterTarget,
  { ref, target }: { readonly ref: ByteString; readonly target: ByteString | undefined },
  deps: RefMoveDeps,
  signal: AbortSignal,
): Promise<void> {
  const view = await moveTarget.repository.read(signal);
  const planOn = (now: DiskView) => planSymbolicRef({ ...now, protectedBranches: protectedBranchesOf(now.config) }, ref, target);
  const plan = planOn(view);
  if (!plan) return;
  // HEAD keeps its branch, whatever becomes of the name.
  if (plan.head !== view.namedByHead) await writeHead(moveTarget, plan.head, deps, signal);
  const end = plan.symbolicRefs.get(ref);
  if (end !== undefined) {
    // Another program may have changed the ref until it was locked.
    const check = async () => void planOn(await moveTarget.repository.read(signal));
    return await writeSymbolicRef(moveTarget, { ref, target: end, check }, deps, signal);
  }
  const none = zeroOid(view.objectFormat);
  const updates = [{ ref, oldOid: view.refs.get(ref)?.oid ?? none, newOid: none }];
  await using move = await RefMove.begin(moveTarget, { updates, atomic: false }, deps);
  if (!(await move.move(updates))) return;
  throw new CodedError("conflict", "git did not remove the symbolic ref, perhaps because another process has locked it; try again", {
    ref,
  });
}
