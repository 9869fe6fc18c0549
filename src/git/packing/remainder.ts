import type { LocalPack, ObjectFormat } from "../../refs/index.ts";
import { areAllIndexed, IndexIds } from "../objects/index-ids.ts";
import { countHistory, omitting, type PackingJob, packObjects } from "./pack-commands.ts";

/** The packs that a repository with the history of `tips` could take over. */
export interface SharingCandidates {
  readonly tips: ReadonlySet<string>;
  /** The largest one, or the one with the bitmap. */
  readonly base: LocalPack;
  readonly others: readonly LocalPack[];
}

/** A history, divided into existing packs and a new one. */
export interface Remainder {
  /** The candidates that hold no object outside the history. `base` is one of them. */
  readonly shared: ReadonlySet<LocalPack>;
  /** The rest of the history. Undefined if there is none. */
  readonly pack: LocalPack | undefined;
}

/**
 * Finds the candidates that hold only objects of the history, and packs the rest of it. Undefined if `base` holds other objects too. The
 * candidates are in the job's own object directory. Errors: `git_failed`.
 */
export async function packRemainder(
  job: PackingJob,
  { tips, base, others }: SharingCandidates,
  format: ObjectFormat,
): Promise<Remainder | undefined> {
  const objectCount = await countHistory(job, tips);
  if (objectCount < base.objectCount) return undefined;
  const packWithout = (packs: readonly LocalPack[]) => packObjects(job, ["--revs", "--use-bitmap-index", ...omitting(packs)], tips);
  const beyondBase = await packWithout([base]);
  if (objectCount - (beyondBase?.objectCount ?? 0) !== base.objectCount) return undefined;
  // These two packs hold exactly the history.
  const history = [beyondBase?.indexFile, base.indexFile].filter((file) => file !== undefined);
  const shared = [base];
  for (const pack of others) {
    await using ids = await IndexIds.open(pack.indexFile, format);
    if (await areAllIndexed(ids, history, format)) shared.push(pack);
  }
  return { shared: new Set(shared), pack: shared.length === 1 ? beyondBase : await packWithout(shared) };
}
