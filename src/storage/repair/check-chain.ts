import type { Backup, BackupRecord } from "../backup/backup.ts";
import type { Generation } from "../records/generation.ts";
import { generationLimits } from "../records/generation-codec.ts";
import { replacesContent } from "../records/generation-reader.ts";
import { readStoredSlot, type SlotReadDeps, type StoredSlot } from "../records/stored-slot.ts";
import { type CheckOptions, copiedFromBackup, type Findings, mergeFindings, noFindings, problem, repairable } from "./findings.ts";
import { rewriteSlot } from "./restore-records.ts";

/** How many generations a check follows back. */
const checkedGenerations = 1000;

/** The prefix of a slot whose record was marked as lost. No version decodes it as a record: it starts with the invalid tag 7. */
const placeholder = Buffer.from("\x07lost record\n");

/** Whether a slot's record was marked as lost. */
export function isPlaceholder(bytes: Uint8Array): boolean {
  return placeholder.equals(bytes.subarray(0, placeholder.length));
}

/** Checks that each generation before `newest` is in the store, and that the next one continues it. */
export async function checkChain(
  newest: Generation,
  { repair, backup }: CheckOptions,
  deps: SlotReadDeps,
  signal: AbortSignal,
): Promise<Findings & { readonly generations: number }> {
  const found: Findings[] = [];
  let later: Generation | undefined = newest;
  // A restore or a removal decides which of two diverged generations applies.
  let isDecided = false;
  const oldest = Math.max(1, newest.n - checkedGenerations + 1);
  for (let n = newest.n - 1; n >= oldest; n--) {
    isDecided ||= later !== undefined && replacesContent(later);
    const slot = await readStoredSlot(newest.path, n, deps, signal);
    const copy: BackupRecord | undefined = slot.state === "valid" ? undefined : await provenCopy(newest.path, n, later, backup, signal);
    if (copy) {
      await rewriteSlot(slot, copy.bytes, deps, signal);
      found.push(copiedFromBackup(`generation ${n} is ${slot.state} (${slot.key})`));
    } else if (slot.state !== "valid") found.push(await checkUnreadable(slot, n, later, repair, deps, signal));
    else if (later && !isDecided && slot.generation.digest !== later.parentDigest) found.push(diverged(n));
    later = slot.state === "valid" ? slot.generation : copy?.generation;
  }
  return { ...mergeFindings(found), generations: newest.n - oldest + 1 };
}

/** The backup's record, if it is the one that the next generation continues. */
async function provenCopy(
  path: string,
  n: number,
  later: Generation | undefined,
  backup: Backup | undefined,
  signal: AbortSignal,
): Promise<BackupRecord | undefined> {
  const record = await backup?.record(path, n, signal);
  return (later ? record?.generation.digest === later.parentDigest : backup?.isOfThisStore) ? record : undefined;
}

function diverged(n: number): Findings {
  return problem(
    `generation ${n + 1} does not continue generation ${n}, whose changes may be lost: compare them with gitaly repo history, then restore the generation to keep`,
  );
}

/** A placeholder keeps a lagging node from mistaking a gap for the end of the chain, and from committing a push there. */
async function checkUnreadable(
  slot: Exclude<StoredSlot, { state: "valid" }>,
  n: number,
  later: Generation | undefined,
  repair: boolean,
  deps: SlotReadDeps,
  signal: AbortSignal,
): Promise<Findings> {
  if (slot.state === "damaged") {
    const isDeclaredLost = isPlaceholder(slot.bytes) || slot.digest === later?.parentDigest;
    if (isDeclaredLost) return noFindings;
  }
  return await repairable(`generation ${n} is ${slot.state} (${slot.key})`, repair, async () => {
    const marked = slot.state === "damaged" ? Buffer.concat([placeholder, slot.bytes]) : placeholder;
    await rewriteSlot(slot, marked.subarray(0, generationLimits.recordBytes), deps, signal);
    return "marked as lost; it cannot be restored, and later generations do not need it";
  });
}
