import { rm } from "node:fs/promises";
import { join } from "node:path";
import { isRunning, neverAborted } from "../../../base/index.ts";
import type { RefUpdate } from "../../../refs/index.ts";
import type { DiskRepository } from "../disk-repository.ts";
import { releasePack } from "../migrate-pack.ts";
import type { StorageDirectory } from "../storage-directory.ts";
import { readJournals, type StoredJournal } from "./ref-journal.ts";
import { moveTarget, RefMove, type RefMoveDeps, type RefMoveTarget } from "./ref-move.ts";
import { merge } from "./ref-updater.ts";
import { killMarked, removeStaleLocks, type StaleLocksDeps } from "./stale-locks.ts";
import { draftSuffix } from "./symbolic-ref-file.ts";

export interface RecoveryDeps extends StaleLocksDeps {
  /** Completes an atomic push of which some refs have moved. */
  readonly finish: (relativePath: string, updates: readonly RefUpdate[]) => Promise<void>;
}

/** Cleans up ref updates whose node died: kills their git processes, then removes their locks. Skips those of a running node. */
export async function recoverRefUpdates(storage: StorageDirectory, deps: RecoveryDeps): Promise<void> {
  for (const journal of await readJournals(storage.journalDir)) {
    try {
      await recoverOne(storage, journal, deps);
    } catch (error) {
      // The entry stays for the next start. The other repositories must still be served.
      deps.logger.warn("an interrupted update of refs cannot be cleaned up", { relativePath: journal.entry.relativePath, error });
    }
  }
}

async function recoverOne(storage: StorageDirectory, journal: StoredJournal, deps: RecoveryDeps): Promise<void> {
  const { mark, node, relativePath, keepFile, atomic } = journal.entry;
  if (isRunning(node)) return;
  await killMarked(mark, deps);
  await removeStaleLocks(join(storage.path, relativePath), journal, deps);
  // The locks are journaled just before the commit, so some refs may have moved.
  if (atomic && journal.held) await deps.finish(relativePath, atomic);
  if (keepFile !== undefined) await releasePack(keepFile, mark);
  await rm(join(storage.journalDir, `${mark}${draftSuffix}`), { force: true });
  await rm(journal.file, { force: true });
  deps.logger.info("an interrupted update of refs was cleaned up", { relativePath });
}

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
