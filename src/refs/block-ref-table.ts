import { createHash } from "node:crypto";
import { type ByteString, CodedError } from "../base/index.ts";
import { type ObjectFormat, oidLength } from "./object-format.ts";
import { checkHeader, ensure, type PackedRefTable, packedRefsHeader, parseRefLines, type SortedRefs } from "./packed-refs.ts";
import type { RefEntry } from "./ref-table.ts";

/** The bytes of a stored ref table. */
export interface RefTableSource {
  readonly sizeBytes: number;
  /** Memory that the source takes. Default: none. */
  readonly memoryBytes?: number;
  /** In hex. */
  readonly sha256: string;
  /** Returns fewer bytes only at the end. */
  read(position: number, length: number): Buffer;
  /** Called before the table throws `corrupt`. */
  onDamage(): void;
}

const blockBytes = 4096;
/** A scan doubles its reads up to this many blocks. */
const maxBlocksPerRead = 16;
const maxCachedBlocks = 16;
/** Enough for the rest of one ordinary entry and the next one. */
const firstReadBytes = 512;
/** Approximate memory of one `BlockStart`. */
const blockStartBytes = 128;
const LF = 0x0a;
const CARET = 0x5e;

/** The first entry at or after a multiple of `blockBytes`. After the last entry it has no name, and the table's size as its offset. */
interface BlockStart {
  readonly offset: number;
  readonly name: ByteString | undefined;
}

/**
 * A large ref table, searched in place. Block n holds the entries that start in the n-th 4 KiB of the text. A lookup is a binary search
 * over the first names of the blocks, which are read on demand, so opening a table reads only its header. Each block is validated when it is
 * read, and a scan of the whole table also verifies the digest. Errors of all methods: `corrupt`, those of the source.
 */
export class BlockRefTable implements SortedRefs {
  readonly byteSize: number;
  readonly textBytes: number;
  readonly #source: RefTableSource;
  readonly #format: ObjectFormat;
  readonly #blockCount: number;
  readonly #starts = new Map<number, BlockStart>();
  /** Oldest first. */
  readonly #cached = new Map<number, PackedRefTable>();
  /** The block of the last lookup, and its range of names. Consecutive lookups are often for neighbouring names. */
  #lastFound: { readonly index: number; readonly from: ByteString; readonly to: ByteString | undefined } | undefined;

  constructor(source: RefTableSource, format: ObjectFormat) {
    this.#source = source;
    this.#format = format;
    this.textBytes = source.sizeBytes;
    this.#blockCount = Math.ceil(source.sizeBytes / blockBytes);
    this.byteSize = (source.memoryBytes ?? 0) + this.#blockCount * blockStartBytes + 2 * maxCachedBlocks * blockBytes;
    this.#reportingDamage(() => checkHeader(source.read(0, packedRefsHeader.length)));
  }

  get(name: ByteString): RefEntry | undefined {
    const index = this.#blockOf(name);
    const entry = this.#block(index).get(name);
    if (!entry) this.#checkSearch(index, name);
    return entry;
  }

  *withPrefix(prefix: ByteString, from: ByteString = prefix): Generator<RefEntry> {
    const first = "refs/".startsWith(from) ? undefined : this.#blockOf(from);
    if (first !== undefined) this.#checkSearch(first, from);
    for (const block of first === undefined ? this.blocks() : this.#scan(first)) {
      for (let at = block.lowerBound(from); at < block.size; at++) {
        const entry = block.entry(at);
        if (!entry.name.startsWith(prefix)) return;
        yield entry;
      }
    }
  }

  *blocks(): Generator<PackedRefTable> {
    const hash = createHash("sha256").update(packedRefsHeader);
    for (const block of this.#scan(0)) {
      hash.update(block.toPackedRefs());
      yield block;
    }
    this.#reportingDamage(() => ensure(hash.digest("hex") === this.#source.sha256, "digest", this.textBytes));
  }

  /** Only the first block is cached, so that a scan does not evict the blocks of lookups. */
  *#scan(first: number): Generator<PackedRefTable> {
    yield this.#block(first);
    for (let from = first + 1, count = 1; from < this.#blockCount; from += count, count = Math.min(2 * count, maxBlocksPerRead)) {
      yield count === 1 ? this.#block(from) : this.#read(from, from + count);
    }
  }

  /** The last block whose first name is not greater than `name`, or the first block. */
  #blockOf(name: ByteString): number {
    const last = this.#lastFound;
    if (last && last.from <= name && (last.to === undefined || name < last.to)) return last.index;
    let low = 0;
    for (let high = this.#blockCount - 1; low < high; ) {
      const middle = (low + high + 1) >>> 1;
      const first = this.#start(middle).name;
      if (first !== undefined && first <= name) low = middle;
      else high = middle - 1;
    }
    this.#lastFound = { index: low, from: low === 0 ? "" : (this.#start(low).name ?? ""), to: this.#start(low + 1).name };
    return low;
  }

  /**
   * The binary search trusts the first names of blocks. One that damage made too large ends it after the last entry of the previous block,
   * and one made too small ends it right after that name. In both cases, validating the neighbouring block reveals the damage.
   */
  #checkSearch(index: number, name: ByteString): void {
    const block = this.#block(index);
    const at = block.lowerBound(name);
    if (at === block.size) this.#validateNeighbour(index, 1);
    if (at <= 1) this.#validateNeighbour(index, -1);
  }

  /** Skips the empty blocks that a long name leaves. */
  #validateNeighbour(index: number, step: 1 | -1): void {
    for (let at = index + step; at >= 0 && at < this.#blockCount; at += step) if (this.#block(at).size > 0) return;
  }

  #block(index: number): PackedRefTable {
    let block = this.#cached.get(index);
    if (block) return block;
    block = this.#read(index, index + 1);
    if (this.#cached.size === maxCachedBlocks) this.#cached.delete(this.#cached.keys().next().value as number);
    this.#cached.set(index, block);
    return block;
  }

  /** The blocks `from` to `to` (exclusive). */
  #read(from: number, to: number): PackedRefTable {
    const { offset } = this.#start(from);
    const next = this.#start(to);
    return this.#reportingDamage(() => {
      const block = parseRefLines(this.#readExactly(offset, next.offset - offset), 0, this.#format);
      ensure(block.size === 0 || next.name === undefined || block.name(block.size - 1) < next.name, "names are not in order", next.offset);
      return block;
    });
  }

  #start(index: number): BlockStart {
    let start = this.#starts.get(index);
    if (start) return start;
    start = this.#reportingDamage(() => this.#entryAfter(Math.max(index * blockBytes, packedRefsHeader.length) - 1));
    this.#starts.set(index, start);
    return start;
  }

  /** The first entry that starts after `position`. */
  #entryAfter(position: number): BlockStart {
    for (let length = firstReadBytes; position < this.textBytes; length *= 4) {
      const text = this.#readExactly(position, Math.min(length, this.textBytes - position));
      let start = text.indexOf(LF) + 1;
      if (start > 0 && text[start] === CARET) start = text.indexOf(LF, start) + 1;
      const end = start > 0 ? text.indexOf(LF, start) : -1;
      if (end !== -1) return { offset: position + start, name: text.toString("latin1", start + oidLength(this.#format) + 1, end) };
      if (position + length >= this.textBytes) break;
    }
    return { offset: this.textBytes, name: undefined };
  }

  #readExactly(position: number, length: number): Buffer {
    ensure(length >= 0, "text has changed", position);
    const text = this.#source.read(position, length);
    ensure(text.length === length, "text is truncated", position);
    return text;
  }

  #reportingDamage<T>(work: () => T): T {
    try {
      return work();
    } catch (error) {
      if (CodedError.is(error, "corrupt")) this.#source.onDamage();
      throw error;
    }
  }
}
