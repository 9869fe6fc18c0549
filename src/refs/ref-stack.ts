import { type ByteString, runSteps, type Steps, sortSteps } from "../base/index.ts";
import { isZeroOid, type ObjectFormat } from "./object-format.ts";
import { emptyRefTable, formatRef, joinRefTable, type PackedRefTable, packedRefsHeader } from "./packed-refs.ts";
import type { RefEntry, RefTable } from "./ref-table.ts";
import type { RefUpdate } from "./ref-update.ts";

/** New entries that follow each other are encoded together, up to this size. */
const maxTextBytes = 64 * 1024;

/** A ref whose value differs between two stacks. Undefined where it does not exist. */
export interface RefChange {
  readonly name: ByteString;
  readonly before: RefEntry | undefined;
  readonly after: RefEntry | undefined;
}

/**
 * A stack of ref tables. An entry of a newer table shadows those of older ones, and an all-zero id is a tombstone. A stack is immutable. An
 * update creates a new one that shares all tables but the newest, so its cost is proportional to the newest table's size.
 */
export class RefStack implements RefTable {
  readonly size: number;
  readonly byteSize: number;
  readonly newest: PackedRefTable;
  /** The stack without its newest table. */
  readonly older: RefStack | undefined;
  readonly #format: ObjectFormat;
  #flat: PackedRefTable | undefined;

  private constructor(newest: PackedRefTable, older: RefStack | undefined, size: number, format: ObjectFormat) {
    this.newest = newest;
    this.older = older;
    this.#format = format;
    this.size = size;
    this.byteSize = newest.byteSize + (older?.byteSize ?? 0);
  }

  /** A stack of one table. */
  static of(table: PackedRefTable, format: ObjectFormat): RefStack {
    return new RefStack(table, undefined, table.size - table.deletions, format);
  }

  /** Puts a table on top. Looks up each of its entries, to count the refs. */
  push(table: PackedRefTable): RefStack {
    return runSteps(this.pushSteps(table));
  }

  /** As `push`, for a table of any size. */
  *pushSteps(table: PackedRefTable): Steps<RefStack> {
    return new RefStack(table, this, this.size + (yield* this.#sizeDelta(table.withPrefix(""))), this.#format);
  }

  get(name: ByteString): RefEntry | undefined {
    for (let level: RefStack | undefined = this; level; level = level.older) {
      const entry = level.newest.get(name);
      if (entry) return isZeroOid(entry.oid) ? undefined : entry;
    }
    return undefined;
  }

  *withPrefix(prefix: ByteString): Generator<RefEntry> {
    for (const entry of this.#entries(prefix)) if (!isZeroOid(entry.oid)) yield entry;
  }

  packedRefs(): readonly Uint8Array[] {
    // Pushes replace only the newest table, so the older ones are flattened once for many pushes.
    if (!this.older || this.newest.size === 0) return (this.older ?? this).#flatten().packedRefs();
    return [packedRefsHeader, ...runSteps(splice(this.older.#flatten(), this.newest.withPrefix(""), () => false))];
  }

  /** The stack after `updates`, each for a different ref. Ignores their old values. */
  update(updates: readonly RefUpdate[]): RefStack {
    return runSteps(this.updateSteps(updates));
  }

  /** As `update`, for any number of updates. */
  *updateSteps(updates: readonly RefUpdate[]): Steps<RefStack> {
    if (updates.length === 0) return this;
    const entries = yield* toEntries(updates);
    const older = this.older;
    // A ref that only the newest table has needs no tombstone.
    const text = yield* splice(this.newest, entries, (name) => older?.get(name) !== undefined);
    const table = joinRefTable(text, this.#format);
    return new RefStack(table, older, this.size + (yield* this.#sizeDelta(entries)), this.#format);
  }

  /** The same refs, with the `count` newest tables merged into one. */
  compact(count: number): RefStack {
    const tables = [...this.#tables()].slice(0, count).reverse();
    let below: RefStack | undefined = this;
    for (let i = 0; i < count && below; i++) below = below.older;
    return new RefStack(mergeRefTables(tables, below === undefined, this.#format), below, this.size, this.#format);
  }

  /** The same refs, with an empty table on top. */
  grow(): RefStack {
    return this.push(emptyRefTable(this.#format));
  }

  /** The refs that differ from `before`, in order. Looks only at tables that the two stacks do not share. */
  *changesSince(before: RefStack): Generator<RefChange> {
    const names = new Set([...this.#namesOutside(before), ...before.#namesOutside(this)]);
    for (const name of [...names].sort()) {
      const [old, now] = [before.get(name), this.get(name)];
      if (old?.oid !== now?.oid) yield { name, before: old, after: now };
    }
  }

  *#namesOutside(other: RefStack): Generator<ByteString> {
    const shared = new Set(other.#levels());
    for (const level of this.#levels()) {
      if (shared.has(level)) return;
      for (const { name } of level.newest.withPrefix("")) yield name;
    }
  }

  *#levels(): Generator<RefStack> {
    for (let level: RefStack | undefined = this; level; level = level.older) yield level;
  }

  /** All refs in one table. */
  #flatten(): PackedRefTable {
    if (this.#flat) return this.#flat;
    const tables = [...this.#tables()].filter((table) => table.size > 0).reverse();
    const [only = emptyRefTable(this.#format)] = tables;
    this.#flat = tables.length <= 1 && only.deletions === 0 ? only : mergeRefTables(tables, true, this.#format);
    return this.#flat;
  }

  /** All tables, newest first. */
  *#tables(): Generator<PackedRefTable> {
    for (const level of this.#levels()) yield level.newest;
  }

  #entries(prefix: ByteString): Iterable<RefEntry> {
    const own = this.newest.withPrefix(prefix);
    if (!this.older) return own;
    return this.newest.size === 0 ? this.older.#entries(prefix) : overlay(this.older.#entries(prefix), own);
  }

  /** The change in the number of refs after these changes. */
  *#sizeDelta(changes: Iterable<RefEntry>): Steps<number> {
    let growth = 0;
    for (const { name, oid } of changes) {
      growth += (isZeroOid(oid) ? 0 : 1) - (this.get(name) ? 1 : 0);
      yield workOf(name);
    }
    return growth;
  }
}

/** Merges adjacent tables of a stack, oldest first, into one. With `atBottom`, no older table is left, so tombstones are dropped. */
function mergeRefTables(tables: readonly PackedRefTable[], atBottom: boolean, format: ObjectFormat): PackedRefTable {
  // From the newest, so that the largest is copied once.
  const merged = tables.reduceRight((newer, older) => mergeTwo(older, newer, format), emptyRefTable(format));
  return atBottom && merged.deletions > 0 ? joinRefTable(merged.withoutDeletions(), format) : merged;
}

/** Copies runs of entries without decoding them. Of two entries with the same name, the newer one counts. */
function mergeTwo(older: PackedRefTable, newer: PackedRefTable, format: ObjectFormat): PackedRefTable {
  if (older.size === 0 || newer.size === 0) return older.size === 0 ? newer : older;
  const parts: Uint8Array[] = [];
  let copied = 0;
  for (let from = 0; from < newer.size; ) {
    const { name } = newer.entry(from);
    const at = older.lowerBound(name);
    if (copied < at) parts.push(older.slice(copied, at));
    copied = older.hasAt(at, name) ? at + 1 : at;
    const to = copied < older.size ? newer.lowerBound(older.entry(copied).name) : newer.size;
    parts.push(newer.slice(from, to));
    from = to;
  }
  parts.push(older.slice(copied, older.size));
  return joinRefTable(parts, format);
}

/** Returns the table after `updates`, each for a different ref. Ignores their old values. */
export function applyUpdates(table: PackedRefTable, updates: readonly RefUpdate[], format: ObjectFormat): PackedRefTable {
  if (updates.length === 0) return table;
  return joinRefTable(runSteps(splice(table, runSteps(toEntries(updates)), () => false)), format);
}

function* toEntries(updates: readonly RefUpdate[]): Steps<RefEntry[]> {
  const entries = updates.map(
    ({ ref: name, newOid: oid, peeledOid: peeled }): RefEntry => (peeled === undefined ? { name, oid } : { name, oid, peeled }),
  );
  return yield* sortSteps(entries, (a, b) => (a.name < b.name ? -1 : 1));
}

/** Of a lookup, in ordinary items. */
function workOf(name: ByteString): number {
  return 1 + (name.length >> 5);
}

/** The entries of both, in order. Of two with the same name, the newer one wins. */
function* overlay(older: Iterable<RefEntry>, newer: Iterable<RefEntry>): Generator<RefEntry> {
  const rest = newer[Symbol.iterator]();
  let next = rest.next();
  for (const entry of older) {
    for (; !next.done && next.value.name < entry.name; next = rest.next()) yield next.value;
    if (next.done || next.value.name !== entry.name) yield entry;
  }
  for (; !next.done; next = rest.next()) yield next.value;
}

/** The text of a table after the sorted `changes`, without the header. A tombstone stays only if `keepsTombstone` returns true. */
function* splice(
  table: PackedRefTable,
  changes: Iterable<RefEntry>,
  keepsTombstone: (deleted: ByteString) => boolean,
): Steps<readonly Uint8Array[]> {
  const parts: Uint8Array[] = [];
  let copied = 0;
  let text = "";
  const addText = () => {
    if (text !== "") parts.push(Buffer.from(text, "latin1"));
    text = "";
  };
  for (const change of changes) {
    const at = table.lowerBound(change.name);
    if (copied < at || text.length > maxTextBytes) addText();
    if (copied < at) parts.push(table.slice(copied, at));
    copied = table.hasAt(at, change.name) ? at + 1 : at;
    if (!isZeroOid(change.oid) || keepsTombstone(change.name)) text += formatRef(change);
    yield workOf(change.name);
  }
  addText();
  parts.push(table.slice(copied, table.size));
  return parts;
}
