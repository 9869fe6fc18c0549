import { runInSlices } from "../../base/index.ts";
import type { RefStack } from "../../refs/index.ts";
import type { Artifact, Generation } from "../records/generation.ts";
import { joinText, mergeAbove, type TableMerge } from "./table-merge.ts";

/** Maximum bytes that a push uploads only to keep the number of ref tables low. Maintenance merges larger tables. */
const maxFoldedBytes = 48 * 1024;
/** With this many stored tables, a push merges all but the largest, whatever their size. */
const maxTables = 32;
/** The minimum size of a ref entry. */
const minRefBytes = 50;
/** Maintenance does not merge fewer tables than this. */
const minTablesToMerge = 6;

/** The refs of a new generation as its record names them. */
export type StoredRefs = Pick<Generation, "refTables" | "inlineRefTable">;

/**
 * Decides where the refs of the generation after `base` are stored. The oldest tables of `stack` are those of `base`. The others go inline
 * into the record if they are small enough, else into a new table, into which small older ones are merged.
 */
export async function storeRefs(
  base: Pick<Generation, "refTables">,
  stack: RefStack,
  inlineBytes: number,
  upload: (merge: TableMerge) => Promise<Artifact | undefined>,
  signal: AbortSignal,
): Promise<StoredRefs> {
  const all = await textIfFew(stack, inlineBytes / 2, signal);
  if (all) return { refTables: [], inlineRefTable: all };
  const unstored = mergeAbove(stack, base.refTables.length);
  if (unstored.maxBytes <= inlineBytes) return { refTables: base.refTables, inlineRefTable: await joinText(unstored, signal) };
  const storedBytes = base.refTables.map(({ sizeBytes }) => sizeBytes);
  const kept = base.refTables.slice(0, storedBytes.length - tablesToFold(storedBytes, unstored.maxBytes));
  const merged = await upload(mergeAbove(stack, kept.length));
  return { refTables: merged ? [...kept, merged] : kept, inlineRefTable: new Uint8Array() };
}

/** All refs as one table, if that has at most `maxBytes`, also again after many were deleted. */
async function textIfFew(stack: RefStack, maxBytes: number, signal: AbortSignal): Promise<Uint8Array | undefined> {
  if (!(await runInSlices(stack.hasAtMost(maxBytes / minRefBytes), signal))) return undefined;
  const text = await joinText(mergeAbove(stack, 0), signal);
  return text.length <= maxBytes ? text : undefined;
}

/**
 * How many of the newest stored tables are merged into a new table of `newBytes`. Tables grow geometrically with age, so that there are few
 * and each ref is rewritten only a few times.
 */
export function tablesToFold(storedBytes: readonly number[], newBytes: number): number {
  let folded = 0;
  let bytes = newBytes;
  for (const size of [...storedBytes].reverse()) {
    if (size >= 2 * bytes || bytes + size > maxFoldedBytes) break;
    bytes += size;
    folded++;
  }
  return storedBytes.length - folded < maxTables ? folded : storedBytes.length - 1;
}

/** Whether maintenance would merge some of a generation's stored tables. */
export function hasManyRefTables({ refTables }: Pick<Generation, "refTables">): boolean {
  return newestToMerge(refTables.map(({ sizeBytes }) => sizeBytes)) > 0;
}

/** How many of the newest stored tables maintenance merges into one; 0 if none. */
export function newestToMerge(storedBytes: readonly number[]): number {
  if (storedBytes.length < minTablesToMerge) return 0;
  let above = 0;
  let count = 0;
  storedBytes.reduceRight((newer, size) => {
    above++;
    if (size < newer) count = above;
    return newer + size;
  }, 0);
  return count;
}
