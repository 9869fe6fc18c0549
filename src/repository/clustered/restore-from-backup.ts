import { CodedError } from "../../base/index.ts";
import type { RepositoryCache } from "../../cache/index.ts";
import {
  BackedUpGeneration,
  type Backup,
  type Generation,
  ifDamaged,
  missingPacks,
  type Pack,
  type PoolIncarnation,
  type RepositoryStorage,
  type RestorePlan,
} from "../../storage/index.ts";
import type { BackupChoice, BackupRestoreResult } from "../generations.ts";
import type { Attachments } from "./attachments/attachments.ts";
import { copiedBytes, PackCopies } from "./pack-copies.ts";

export interface RestoreFromBackupDeps {
  readonly storage: RepositoryStorage;
  readonly cache: Pick<RepositoryCache, "quarantine">;
  readonly attachments: Attachments;
  readonly onChanged: (generation: Generation) => void;
}

/** See `Generations.restoreFromBackup`. Nothing is visible before the commit, except LFS objects and hooks that a live repository lacked. */
export async function restoreFromBackup(
  path: string,
  choice: BackupChoice,
  backup: Backup,
  deps: RestoreFromBackupDeps,
  signal: AbortSignal,
): Promise<BackupRestoreResult> {
  const { storage, attachments } = deps;
  const { names, includesPurged } = choice;
  using source = await BackedUpGeneration.open(backup, choice.sourcePath, choice.generation, signal);
  const earlier = source.generation;
  const checkNotPurged = async (limited: AbortSignal) => {
    if (includesPurged) return;
    const pools = [earlier, ...(await storage.purge.poolsOf(path, limited).catch(ifDamaged([])))].map(({ poolId }) => poolId);
    if (await backup.predatesPurge(pools, limited)) throw purgedSince(path);
  };

  await backup.checkNotAhead(path, signal);
  const target = { path, earlier, names, foreign: { refs: source.refs, isInStore: await source.isInStore(signal) } };
  const plan = await storage.previewRestore(target, signal);
  if (path !== earlier.path) checkIsFree(path, plan);
  const live = await storage.newest(path, signal).catch(ifDamaged(undefined));
  if (!live || missingPacks(live, target).length + (await source.lfsObjectsMissingIn(live, signal)).length > 0)
    await checkNotPurged(signal);
  if (choice.isDryRun) return { generation: 0, plan, restored: earlier };

  // A purge may run while the files are copied, so each step checks again.
  await using packs = new PackCopies((artifact, file, limited) => source.download(artifact, file, limited), deps.cache);
  const copies = async (wanted: readonly Pack[], limited: AbortSignal) => {
    backup.expect(copiedBytes(wanted));
    const local = await packs.copy(wanted, limited);
    await checkNotPurged(limited);
    return local;
  };
  const attach = async (incarnation: PoolIncarnation, limited: AbortSignal) => {
    const missing = await source.lfsObjectsMissingIn(incarnation, limited);
    if (missing.length > 0) await checkNotPurged(limited);
    await source.copyLfsObjects(missing, incarnation, limited);
    if (!names || plan.createsRepository) await attachments.inherit(attachments.in(backup.store), earlier, incarnation, limited);
  };
  // A repository that takes the new name meanwhile must stay as it is.
  const confirmed = choice.confirmed ?? (path === earlier.path ? undefined : plan.digest);
  const result = await storage.restore({ ...target, confirmed, copies, attach }, signal);
  deps.onChanged(result.generation);
  return { generation: result.generation.n, plan: result.plan, restored: earlier };
}

/** A repeated restore finds its own result, and changes nothing. */
function checkIsFree(relativePath: string, { createsRepository, isPastDamage, counts }: RestorePlan): void {
  if (createsRepository || (!isPastDamage && counts.deleted + counts.moved + counts.created === 0)) return;
  throw new CodedError("repository_exists", "another repository has the new name; choose a free one", { relativePath });
}

function purgedSince(relativePath: string): CodedError {
  return new CodedError(
    "failed_precondition",
    "the repository or a fork was purged after this backup was made, so the restore may bring back what was erased; " +
      "use a newer backup, or add --include-purged and purge it again",
    { relativePath },
  );
}
