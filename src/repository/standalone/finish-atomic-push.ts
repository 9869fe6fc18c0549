import { neverAborted } from "../../base/index.ts";
import type { RefUpdate } from "../../refs/index.ts";
import type { DiskRepository } from "./disk-repository.ts";
import { moveTarget } from "./move-target.ts";
import { RefMove, type RefMoveDeps, type RefMoveTarget } from "./ref-move.ts";
import { merge } from "./ref-updater.ts";

/** Completes an atomic push that a crash has interrupted, if some of its refs have moved. */
export async function finishAtomicPush(
  repository: DiskRepository,
  { relativePath, journalDir }: Pick<RefMoveTarget, "relativePath" | "journalDir">,
  updates: readonly RefUpdate[],
  deps: RefMoveDeps,
): Promise<void> {
  const view = await repository.read(neverAborted);
  const { live } = await merge(view, updates, false);
  if (live.length === 0 || live.length === updates.length) return;
  await using move = await RefMove.begin(await moveTarget(view, relativePath, journalDir), { updates: live, atomic: true }, deps);
  const failure = await move.move(live);
  deps.logger.info("an atomic push that a crash had cut was completed", { relativePath, refs: live.length, problem: failure?.reason });
}
