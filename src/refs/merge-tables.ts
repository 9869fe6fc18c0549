import type { ByteString, Steps } from "../base/index.ts";
import { isZeroOid } from "./object-format.ts";
import { formatRef, type PackedRefTable, packedRefsHeader, type SortedRefs } from "./packed-refs.ts";
import type { RefEntry } from "./ref-table.ts";

/** A chunk of merged text ends after this many entries of the input. */
const entriesPerChunk = 2048;

/** The entries of `tables`, oldest first, in order and with tombstones. Of those with the same name, the newest wins. */
export function* mergedEntries(tables: readonly SortedRefs[], prefix: ByteString, from: ByteString): Generator<RefEntry> {
  const heads: { entry: RefEntry; readonly rest: Iterator<RefEntry> }[] = [];
  for (const table of tables) {
    const rest = table.withPrefix(prefix, from)[Symbol.iterator]();
    const first = rest.next();
    if (!first.done) heads.push({ entry: first.value, rest });
  }
  while (heads.length > 0) {
    let least = (heads[0] as (typeof heads)[number]).entry;
    for (const { entry } of heads) if (entry.name <= least.name) least = entry;
    yield least;
    for (let at = heads.length - 1; at >= 0; at--) {
      const head = heads[at] as (typeof heads)[number];
      if (head.entry.name !== least.name) continue;
      const next = head.rest.next();
      if (next.done) heads.splice(at, 1);
      else head.entry = next.value;
    }
  }
}

/**
 * The packed-refs text of `tables`, oldest first, merged into one. It holds one block of each table in memory. Each chunk takes a bounded
 * time, so a chunk may be empty.
 */
export function* mergedText(
  tables: readonly SortedRefs[],
  { keepsTombstones }: { readonly keepsTombstones: boolean },
): Generator<Uint8Array, void, undefined> {
  let parts = [packedRefsHeader];
  let entries = 0;
  for (const { block, from, to } of mergedRuns(tables)) {
    let start = from;
    for (let at = from; at < to && !keepsTombstones; at++) {
      if (!block.isTombstone(at)) continue;
      if (start < at) parts.push(block.slice(start, at));
      start = at + 1;
    }
    parts.push(block.slice(start, to));
    entries += to - from;
    if (entries < entriesPerChunk) continue;
    yield Buffer.concat(parts);
    parts = [];
    entries = 0;
  }
  yield Buffer.concat(parts);
}

/** As `mergedText` without tombstones, for the refs that start with `prefix`. */
export function* textOfPrefix(tables: readonly SortedRefs[], prefix: ByteString): Generator<Uint8Array, void, undefined> {
  let text = Buffer.from(packedRefsHeader).toString("latin1");
  let entries = 0;
  for (const entry of mergedEntries(tables, prefix, prefix)) {
    if (!isZeroOid(entry.oid)) text += formatRef(entry);
    if (++entries % entriesPerChunk !== 0) continue;
    yield Buffer.from(text, "latin1");
    text = "";
  }
  yield Buffer.from(text, "latin1");
}

/** The number of refs in `tables`, oldest first. */
export function* countRefs(tables: readonly SortedRefs[]): Steps<number> {
  let count = 0;
  for (const { block, from, to } of mergedRuns(tables)) {
    for (let at = from; at < to; at++) if (!block.isTombstone(at)) count++;
    yield 1 + ((to - from) >> 2);
  }
  return count;
}

/** The entries of a block at the positions `from` to `to` (exclusive). */
interface Run {
  readonly block: PackedRefTable;
  readonly from: number;
  readonly to: number;
}

/** Merges without decoding the entries inside a run. Reads each table to its end, where a table in a file verifies its digest. */
function* mergedRuns(tables: readonly SortedRefs[]): Generator<Run> {
  let cursors = tables.map((table) => new Cursor(table));
  for (;;) {
    if (cursors.some(({ block }) => !block)) cursors = cursors.filter(({ block }) => block);
    let [least] = cursors;
    for (const cursor of cursors) if (least && cursor.name <= least.name) least = cursor;
    if (!least?.block) return;
    const { block, at: from } = least;
    let to = Math.min(block.size, from + entriesPerChunk);
    for (const other of cursors) {
      if (other === least) continue;
      if (other.name === least.name) other.moveTo(other.at + 1);
      if (other.block) to = block.lowerBound(other.name, from + 1, to);
    }
    yield { block, from, to };
    least.moveTo(to);
  }
}

/** A position in a table. */
class Cursor {
  /** Undefined at the end of the table. */
  block: PackedRefTable | undefined;
  at = 0;
  name: ByteString = "";
  readonly #blocks: Iterator<PackedRefTable, undefined>;

  constructor(table: SortedRefs) {
    this.#blocks = table.blocks()[Symbol.iterator]();
    this.block = this.#blocks.next().value;
    this.moveTo(0);
  }

  /** Moves to a position of the current block, or from its end to the next entry. */
  moveTo(at: number): void {
    for (this.at = at; this.block?.size === this.at; this.at = 0) this.block = this.#blocks.next().value;
    if (this.block) this.name = this.block.name(this.at);
  }
}
