import { type ByteString, CodedError } from "../base/index.ts";
import { type ObjectFormat, oidLength } from "./object-format.ts";
import type { RefEntry, RefView } from "./ref-table.ts";

const header = Buffer.from("# pack-refs with: peeled fully-peeled sorted \n", "latin1");
const refsPrefix = Buffer.from("refs/");
const LF = 0x0a;
const SPACE = 0x20;
const CARET = 0x5e;
const DEL = 0x7f;
const ZERO = 0x30;
const hexDigits = Uint8Array.from({ length: 256 }, (_, byte) => (/[0-9a-f]/.test(String.fromCharCode(byte)) ? 1 : 0));

/** The largest ref table that this code reads or writes, in bytes. */
export const maxRefTableBytes = 256 * 1024 * 1024;

/** One table of a stack, in memory or in a file. Its entries include tombstones. */
export interface SortedRefs extends RefView {
  /** Memory that the table takes. */
  readonly byteSize: number;
  /** The length of its packed-refs text. */
  readonly textBytes: number;
  /** All entries, as consecutive tables in memory. */
  blocks(): Iterable<PackedRefTable>;
}

/**
 * A ref table in git's packed-refs text. It keeps the bytes and the offset of each ref's line, and decodes a line only
 * on request. 100,000 refs need 400 KB in addition to the text. In a stack of tables, an all-zero id deletes a ref.
 */
export class PackedRefTable implements SortedRefs {
  readonly size: number;
  readonly byteSize: number;
  readonly #bytes: Buffer;
  readonly #starts: Uint32Array;
  readonly #oidLength: number;

  /** Internal to this file. Other modules call `parseRefTable`. */
  constructor(bytes: Buffer, starts: Uint32Array, hexLength: number) {
    this.size = starts.length;
    this.byteSize = bytes.length + starts.byteLength;
    this.#bytes = bytes;
    this.#starts = starts;
    this.#oidLength = hexLength;
  }

  get(name: ByteString): RefEntry | undefined {
    const at = this.lowerBound(name);
    return this.hasAt(at, name) ? this.entry(at) : undefined;
  }

  *withPrefix(prefix: ByteString, from: ByteString = prefix): Generator<RefEntry> {
    for (let at = this.lowerBound(from); at < this.size; at++) {
      const entry = this.entry(at);
      if (!entry.name.startsWith(prefix)) return;
      yield entry;
    }
  }

  toPackedRefs(): Uint8Array {
    return this.#bytes;
  }

  get textBytes(): number {
    return this.#bytes.length;
  }

  blocks(): Iterable<PackedRefTable> {
    return [this];
  }

  /** The position of the first ref whose name is not less than `name`, among the positions `low` to `high` (exclusive); else `high`. */
  lowerBound(name: ByteString, low = 0, high: number = this.size): number {
    while (low < high) {
      const middle = (low + high) >>> 1;
      if (this.#compare(middle, name) < 0) low = middle + 1;
      else high = middle;
    }
    return low;
  }

  /** Whether there is a ref with this name at a position. */
  hasAt(at: number, name: ByteString): boolean {
    return at < this.size && this.#compare(at, name) === 0;
  }

  /** The name at a position below `size`. */
  name(at: number): ByteString {
    const start = (this.#starts[at] as number) + this.#oidLength + 1;
    return this.#bytes.toString("latin1", start, this.#bytes.indexOf(LF, start));
  }

  /** The ref at a position below `size`. */
  entry(at: number): RefEntry {
    const start = this.#starts[at] as number;
    const nameStart = start + this.#oidLength + 1;
    const end = this.#bytes.indexOf(LF, nameStart);
    const oid = this.#bytes.toString("latin1", start, start + this.#oidLength);
    const name = this.#bytes.toString("latin1", nameStart, end);
    if (this.#bytes[end + 1] !== CARET) return { name, oid };
    return { name, oid, peeled: this.#bytes.toString("latin1", end + 2, end + 2 + this.#oidLength) };
  }

  /** The text of the refs at positions `from` to `to` (exclusive), with their peeled lines. */
  slice(from: number, to: number): Uint8Array {
    const offset = (at: number) => (at < this.size ? (this.#starts[at] as number) : this.#bytes.length);
    return this.#bytes.subarray(offset(from), offset(to));
  }

  /** Whether the entry at a position has an all-zero id. */
  isTombstone(at: number): boolean {
    const start = this.#starts[at] as number;
    let end = start;
    while (this.#bytes[end] === ZERO) end++;
    return end === start + this.#oidLength;
  }

  /** Negative if the ref at a position comes before `name`. A loop takes a fraction of the time of a call to `Buffer`'s methods. */
  #compare(at: number, name: ByteString): number {
    const bytes = this.#bytes;
    const start = (this.#starts[at] as number) + this.#oidLength + 1;
    for (let offset = 0; ; offset++) {
      const byte = bytes[start + offset] as number;
      if (byte === LF) return offset - name.length;
      if (offset === name.length) return 1;
      const difference = byte - (name.charCodeAt(offset) & 0xff);
      if (difference !== 0) return difference;
    }
  }
}

/** A table without refs. */
export function emptyRefTable(format: ObjectFormat): PackedRefTable {
  return new PackedRefTable(header, new Uint32Array(0), oidLength(format));
}

/**
 * Parses a table strictly. It needs the exact header, lower-case ids of the format's length, printable names below
 * `refs/` in strictly ascending order, and peeled lines only after a ref. Empty input is the empty table. Errors:
 * `corrupt`.
 */
export function parseRefTable(bytes: Uint8Array, format: ObjectFormat, maxBytes: number = maxRefTableBytes): PackedRefTable {
  if (bytes.length === 0) return emptyRefTable(format);
  const text = Buffer.from(bytes.buffer, bytes.byteOffset, bytes.byteLength);
  ensure(text.length <= maxBytes, "table is too large", 0);
  checkHeader(text);
  return parseRefLines(text, header.length, format);
}

/** Checks the start of a table. Errors: `corrupt`. */
export function checkHeader(text: Buffer): void {
  ensure(text.subarray(0, header.length).equals(header), "header is not the expected one", 0);
}

/** Parses the lines from offset `from` on, as strictly as `parseRefTable`. This runs for each block that a lookup reads from a file. */
export function parseRefLines(text: Buffer, from: number, format: ObjectFormat): PackedRefTable {
  ensure(from === text.length || text[text.length - 1] === LF, "last line is not complete", text.length);
  const hexLength = oidLength(format);
  const starts: number[] = [];
  let lastName = -1;
  for (let at = from; at < text.length; ) {
    const name = at + hexLength + 1;
    ensure(text[name - 1] === SPACE && isHex(text, at, name - 1), "line is malformed", at);
    const end = printableEnd(text, name);
    ensure(text[end] === LF && end > name + refsPrefix.length && isBelowRefs(text, name), "name is malformed", at);
    ensure(lastName === -1 || isBefore(text, lastName, name), "names are not in order", at);
    starts.push(at);
    lastName = name;
    at = end + 1;
    if (text[at] !== CARET) continue;
    ensure(text[at + 1 + hexLength] === LF && isHex(text, at + 1, at + 1 + hexLength), "peeled line is malformed", at);
    at += hexLength + 2;
  }
  return new PackedRefTable(text, new Uint32Array(starts), hexLength);
}

/** The header line, which declares the refs sorted and peeled. */
export const packedRefsHeader: Uint8Array = header;

/** Builds a table from parts of packed-refs text that are already in order. */
export function joinRefTable(parts: readonly Uint8Array[], format: ObjectFormat): PackedRefTable {
  const text = Buffer.concat([header, ...parts]);
  checkTableSize(text.length);
  const starts: number[] = [];
  for (let at = header.length; at < text.length; at = text.indexOf(LF, at) + 1) if (text[at] !== CARET) starts.push(at);
  return new PackedRefTable(text, Uint32Array.from(starts), oidLength(format));
}

/** Errors: `limit_exceeded` if a table of this size could not be read. */
export function checkTableSize(sizeBytes: number): void {
  if (sizeBytes > maxRefTableBytes)
    throw new CodedError("limit_exceeded", `the refs of a repository may take at most ${maxRefTableBytes} bytes`, { sizeBytes });
}

/** Formats one ref as packed-refs text. */
export function formatRef(entry: RefEntry): ByteString {
  return `${entry.oid} ${entry.name}\n${entry.peeled === undefined ? "" : `^${entry.peeled}\n`}`;
}

function isHex(text: Buffer, from: number, to: number): boolean {
  let all = 1;
  for (let at = from; at < to; at++) all &= hexDigits[text[at] as number] as number;
  return all === 1;
}

function printableEnd(text: Buffer, from: number): number {
  let at = from;
  while (at < text.length && (text[at] as number) > SPACE && text[at] !== DEL) at++;
  return at;
}

function isBelowRefs(text: Buffer, name: number): boolean {
  for (let offset = 0; offset < refsPrefix.length; offset++) if (text[name + offset] !== refsPrefix[offset]) return false;
  return true;
}

/** Compares the names at two offsets. The line feed that ends a name is less than any byte of a name. */
function isBefore(text: Buffer, first: number, second: number): boolean {
  let offset = refsPrefix.length;
  while (text[first + offset] === text[second + offset] && text[first + offset] !== LF) offset++;
  return (text[first + offset] as number) < (text[second + offset] as number);
}

/** Errors: `corrupt` unless `condition` holds. */
export function ensure(condition: boolean, problem: string, offset: number): asserts condition {
  if (!condition) throw new CodedError("corrupt", "a ref table is damaged", { problem, offset });
}
