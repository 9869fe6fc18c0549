import type { RefStack } from "../../refs/index.ts";
import type { Artifact, Generation } from "../records/generation.ts";

/** Maximum bytes that a push uploads only to keep the number of ref tables low. Maintenance merges larger tables. */
const maxFoldedBytes = 48 * 1024;
/** With this many stored tables, a push merges all but the largest, whatever their size. */
const maxTables = 32;
/** The minimum size of a ref entry. */
const minRefBytes = 50;
/** Maintenance does not merge fewer tables than this. */
const minTablesToMerge = 6;

/** The refs of a new generation as its record names them. */
export interface StoredRefs {
  readonly refTables: readonly Artifact[];
  readonly inlineRefTable: Uint8Array;
  /** The same refs, with one level for each stored table and the inline one on top. */
  readonly stack: RefStack;
}

/**
 * Decides where the refs of the generation after `base` are stored: inline in its record if the newest table is small enough, else in a new
 * table, into which small older ones are merged.
 */
export async function storeRefs(
  base: Pick<Generation, "refTables">,
  stack: RefStack,
  inlineBytes: number,
  upload: (table: Uint8Array) => Promise<Artifact>,
): Promise<StoredRefs> {
  const small = smallStack(stack, inlineBytes);
  if (small) return { refTables: [], inlineRefTable: textOf(small), stack: small };
  const text = textOf(stack);
  if (text.length <= inlineBytes) return { refTables: base.refTables, inlineRefTable: text, stack };
  const folded = tablesToFold(
    base.refTables.map(({ sizeBytes }) => sizeBytes),
    text.length,
  );
  const merged = stack.compact(folded + 1);
  const kept = base.refTables.slice(0, base.refTables.length - folded);
  return {
    refTables: [...kept, await upload(merged.newest.toPackedRefs())],
    inlineRefTable: new Uint8Array(),
    stack: merged.grow(),
  };
}

/** A copy of the newest table's text; nothing if it has no entries. */
function textOf({ newest }: RefStack): Uint8Array {
  return newest.size === 0 ? new Uint8Array() : Uint8Array.from(newest.toPackedRefs());
}

/** The stack as one table, if the refs fit easily into the record, also again after many were deleted. */
function smallStack(stack: RefStack, inlineBytes: number): RefStack | undefined {
  if (stack.size * minRefBytes > inlineBytes / 2) return undefined;
  const flat = stack.compact(Number.POSITIVE_INFINITY);
  return textOf(flat).length <= inlineBytes / 2 ? flat : undefined;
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
