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
} from "../../storage/index.ts";
import type { BackupChoice, BackupRestoreResult } from "../generations.ts";
import type { Attachments } from "./attachments/attachments.ts";
import { restoredHooks } from "./attachments/restored-hooks.ts";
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
    const used = await Promise.all([...new Set([path, earlier.path])].map((each) => storage.purge.poolsOf(each, limited)));
    const pools = [earlier, ...used.flat()].map(({ poolId }) => poolId);
    if (await backup.predatesPurge(pools, limited)) throw purgedSince(path);
  };

  await backup.checkNotAhead(path, signal);
  const target = { path, earlier, names, foreign: { refs: source.refs, isInStore: await source.isInStore(signal) } };
  const live = await storage.newest(path, signal).catch(ifDamaged(undefined));
  const hooks = await restoredHooks({ earlier, live, names }, attachments.in(backup.store), attachments, signal);
  const plan = { ...(await storage.previewRestore(target, signal)), addsHooks: hooks.addsHooks };
  const lacksLfsObjects = live !== undefined && (await source.lfsObjectsMissingIn(live, signal)).length > 0;
  if (path !== earlier.path && !plan.createsRepository) {
    // A repeated restore finds its own result. Nothing is written to a repository that had the new name before.
    if (!live || lacksLfsObjects || changesAnything(plan)) throw nameIsTaken(path);
    return { generation: choice.isDryRun ? 0 : live.n, plan, restored: earlier };
  }
  if (!live || lacksLfsObjects || missingPacks(live, target).length > 0) await checkNotPurged(signal);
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
    await hooks.attach(incarnation, limited);
  };
  // A repository that takes the new name meanwhile must stay as it is.
  const confirmed = choice.confirmed ?? (path === earlier.path ? undefined : plan.digest);
  const result = await storage.restore({ ...target, confirmed, copies, attach }, signal);
  deps.onChanged(result.generation);
  return { generation: result.generation.n, plan: { ...plan, ...result.plan }, restored: earlier };
}

function changesAnything({ counts, addedProtection, addsHooks, isPastDamage }: BackupRestoreResult["plan"]): boolean {
  return counts.deleted + counts.moved + counts.created + addedProtection.length > 0 || addsHooks || isPastDamage;
}

function nameIsTaken(relativePath: string): CodedError {
  return new CodedError("repository_exists", "another repository has the new name; choose a free one", { relativePath });
}

function purgedSince(relativePath: string): CodedError {
  return new CodedError(
    "failed_precondition",
    "the repository or a fork was purged, and this backup may still have what was erased; " +
      "use a newer backup, or add --include-purged and purge it again",
    { relativePath },
  );
}
