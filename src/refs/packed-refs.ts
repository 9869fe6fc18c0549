import { type ByteString, CodedError } from "../base/index.ts";
import { type ObjectFormat, oidLength } from "./object-format.ts";
import type { RefEntry, RefTable } from "./ref-table.ts";

const header = Buffer.from("# pack-refs with: peeled fully-peeled sorted \n", "latin1");
const refsPrefix = [...Buffer.from("refs/")];
const LF = 0x0a;
const SPACE = 0x20;
const CARET = 0x5e;
const DEL = 0x7f;
const ZERO = 0x30;

/** The largest ref table that this code reads or writes, in bytes. */
export const maxRefTableBytes = 256 * 1024 * 1024;

/**
 * A ref table in git's packed-refs text. It keeps the bytes and the offset of each ref's line, and decodes a line only
 * on request. 100,000 refs need 400 KB in addition to the text. In a stack of tables, an all-zero id deletes a ref.
 */
export class PackedRefTable implements RefTable {
  readonly size: number;
  readonly byteSize: number;
  readonly #bytes: Buffer;
  readonly #starts: Uint32Array;
  readonly #oidLength: number;
  #deletions: number | undefined;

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

  *withPrefix(prefix: ByteString): Generator<RefEntry> {
    for (let at = this.lowerBound(prefix); at < this.size; at++) {
      const entry = this.entry(at);
      if (!entry.name.startsWith(prefix)) return;
      yield entry;
    }
  }

  toPackedRefs(): Uint8Array {
    return this.#bytes;
  }

  packedRefs(): readonly Uint8Array[] {
    return [this.#bytes];
  }

  /** The number of entries with an all-zero id. */
  get deletions(): number {
    this.#deletions ??= this.#starts.reduce((count, start) => count + (this.#isDeletion(start) ? 1 : 0), 0);
    return this.#deletions;
  }

  /** The number of refs whose name is less than `name`. */
  lowerBound(name: ByteString): number {
    let low = 0;
    let high = this.size;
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

  /** The text without the entries that have an all-zero id. */
  withoutDeletions(): Uint8Array[] {
    const parts: Uint8Array[] = [];
    let from = 0;
    for (let at = 0; at < this.size; at++) {
      if (!this.#isDeletion(this.#starts[at] as number)) continue;
      if (from < at) parts.push(this.slice(from, at));
      from = at + 1;
    }
    parts.push(this.slice(from, this.size));
    return parts;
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

  #isDeletion(start: number): boolean {
    let at = start;
    while (this.#bytes[at] === ZERO) at++;
    return at === start + this.#oidLength;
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
export function parseRefTable(bytes: Uint8Array, format: ObjectFormat): PackedRefTable {
  if (bytes.length === 0) return emptyRefTable(format);
  const text = Buffer.from(bytes.buffer, bytes.byteOffset, bytes.byteLength);
  ensure(text.length <= maxRefTableBytes, "table is too large", 0);
  ensure(text.subarray(0, header.length).equals(header), "header is not the expected one", 0);
  ensure(text[text.length - 1] === LF, "last line is not complete", text.length);
  const hexLength = oidLength(format);
  const starts: number[] = [];
  let lastName = 0;
  let lastEnd = 0;
  let peelable = false;
  for (let at = header.length; at < text.length; ) {
    const end = text.indexOf(LF, at);
    if (text[at] === CARET) {
      ensure(peelable && end === at + 1 + hexLength && isHex(text, at + 1, end), "peeled line is malformed", at);
      peelable = false;
    } else {
      const name = at + hexLength + 1;
      ensure(end > name + 5 && text[name - 1] === SPACE && isHex(text, at, name - 1), "line is malformed", at);
      ensure(isPrintable(text, name, end) && refsPrefix.every((byte, offset) => text[name + offset] === byte), "name is malformed", at);
      ensure(starts.length === 0 || text.compare(text, lastName, lastEnd, name, end) > 0, "names are not in order", at);
      starts.push(at);
      lastName = name;
      lastEnd = end;
      peelable = true;
    }
    at = end + 1;
  }
  return new PackedRefTable(text, Uint32Array.from(starts), hexLength);
}

/** The header line, which declares the refs sorted and peeled. */
export const packedRefsHeader: Uint8Array = header;

/** Builds a table from parts of packed-refs text that are already in order. */
export function joinRefTable(parts: readonly Uint8Array[], format: ObjectFormat): PackedRefTable {
  const text = Buffer.concat([header, ...parts]);
  if (text.length > maxRefTableBytes)
    throw new CodedError("limit_exceeded", `the refs of a repository may take at most ${maxRefTableBytes} bytes`, {
      sizeBytes: text.length,
    });
  const starts: number[] = [];
  for (let at = header.length; at < text.length; at = text.indexOf(LF, at) + 1) if (text[at] !== CARET) starts.push(at);
  return new PackedRefTable(text, Uint32Array.from(starts), oidLength(format));
}

/** Formats one ref as packed-refs text. */
export function formatRef(entry: RefEntry): ByteString {
  return `${entry.oid} ${entry.name}\n${entry.peeled === undefined ? "" : `^${entry.peeled}\n`}`;
}

function isHex(text: Buffer, from: number, to: number): boolean {
  for (let at = from; at < to; at++) {
    const byte = text[at] as number;
    if (!((byte >= 0x30 && byte <= 0x39) || (byte >= 0x61 && byte <= 0x66))) return false;
  }
  return true;
}

function isPrintable(text: Buffer, from: number, to: number): boolean {
  for (let at = from; at < to; at++) {
    const byte = text[at] as number;
    if (byte <= SPACE || byte === DEL) return false;
  }
  return true;
}

function ensure(condition: boolean, problem: string, offset: number): asserts condition {
  if (!condition) throw new CodedError("corrupt", "a ref table is damaged", { problem, offset });
}
