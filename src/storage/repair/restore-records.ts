import type { Backup } from "../backup/backup.ts";
import { encodeRepositoryPath } from "../records/keys.ts";
import { readStoredSlot, type SlotReadDeps, type StoredSlot, slotNotWritten } from "../records/stored-slot.ts";
import { type Findings, mergeFindings, noFindings, problem } from "./findings.ts";

/** Writes a record into its slot, which is empty or damaged. Errors: `conflict` if another writer has filled it. */
export async function rewriteSlot(slot: StoredSlot, bytes: Uint8Array, { store }: SlotReadDeps, signal: AbortSignal): Promise<void> {
  if (slot.state === "damaged") await store.put(slot.key, bytes, signal);
  else if ((await store.createIfAbsent(slot.key, bytes, signal)).outcome !== "created") throw slotNotWritten(slot.key);
}

/**
 * Copies a damaged newest record from the backup, and those after it that the store has lost. No later record proves their digests, so
 * they are taken only from a backup of this very store.
 */
export async function restoreNewestRecords(path: string, backup: Backup, deps: SlotReadDeps, signal: AbortSignal): Promise<Findings> {
  if (!backup.isOfThisStore) return noFindings;
  const newest = (await deps.reader.newestNumber(encodeRepositoryPath(path), signal)) ?? 0;
  const last = await backup.newestNumber(path, signal);
  const poolId = last > newest ? (await backup.record(path, last, signal))?.generation.poolId : undefined;
  // The records of the purge may be lost too, and the older ones would have the repair copy what it erased.
  if (poolId !== undefined && (await backup.predatesPurge([poolId], signal))) {
    const remedy = "run gitaly repo restore --from BACKUP --as NEW --include-purged, and purge that again";
    return problem(`generation ${last} is lost, and the backup may have what was purged since; ${remedy}`);
  }
  const found: Findings[] = [];
  const copied: number[] = [];
  for (let n = Math.max(1, newest); n <= last; n++) {
    const [slot, record] = await Promise.all([readStoredSlot(path, n, deps, signal), backup.record(path, n, signal)]);
    if (slot.state === "valid") {
      if (record && record.generation.digest !== slot.generation.digest) return mergeFindings([...found, diverged(n)]);
    } else if (record) {
      await rewriteSlot(slot, record.bytes, deps, signal);
      copied.push(n);
    } else if (slot.state === "missing") {
      // Slots must stay contiguous.
      found.push(
        problem(
          `generation ${n} is lost in the store and in the backup, which has up to ${last}; use gitaly repo restore --from with --as`,
        ),
      );
      break;
    }
  }
  if (copied.length === 0) return mergeFindings(found);
  const which = copied.length === 1 ? `generation ${copied[0]} was` : `generations ${copied[0]} to ${copied.at(-1)} were`;
  return mergeFindings([{ problems: [], repairs: [`${which} lost or damaged: copied from the backup`] }, ...found]);
}

function diverged(n: number): Findings {
  return problem(
    `the backup has another generation ${n} than the store, whose changes may be lost; get them with gitaly repo restore --from and --as`,
  );
}
