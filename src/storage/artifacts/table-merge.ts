import { onePerTurn } from "../../base/index.ts";
import { checkTableSize, mergedText, type ObjectFormat, packedRefsHeader, type RefStack, type SortedRefs } from "../../refs/index.ts";

/** A ref table that is yet to be merged from others. */
export interface TableMerge {
  readonly format: ObjectFormat;
  /** An upper bound of the result's size. */
  readonly maxBytes: number;
  /** Runs the merge. */
  text(): Iterable<Uint8Array>;
}

/** The merge of all tables of a stack but the oldest `kept`. If none is kept, tombstones are dropped. */
export function mergeAbove(stack: RefStack<SortedRefs>, kept: number): TableMerge {
  const tables = stack.tables.slice(kept);
  const maxBytes = tables.reduce((sum, { textBytes }) => sum + textBytes - packedRefsHeader.length, packedRefsHeader.length);
  return { format: stack.format, maxBytes, text: () => mergedText(tables, { keepsTombstones: kept > 0 }) };
}

/** The merged table in memory; no bytes if it has no entries. Errors: `limit_exceeded`. */
export async function joinText(merge: TableMerge, signal: AbortSignal): Promise<Uint8Array> {
  const chunks: Uint8Array[] = [];
  let sizeBytes = 0;
  for await (const chunk of onePerTurn(merge.text())) {
    signal.throwIfAborted();
    sizeBytes += chunk.length;
    checkTableSize(sizeBytes);
    chunks.push(chunk);
  }
  return sizeBytes === packedRefsHeader.length ? new Uint8Array() : new Uint8Array(Buffer.concat(chunks));
}
