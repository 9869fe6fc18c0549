import { type ByteString, runInSlices, runSteps, type Steps, sortSteps } from "../base/index.ts";
import { countRefs, mergedEntries, mergedText, textOfPrefix } from "./merge-tables.ts";
import { isZeroOid, type ObjectFormat } from "./object-format.ts";
import { emptyRefTable, formatRef, joinRefTable, type PackedRefTable, type SortedRefs } from "./packed-refs.ts";
import type { RefEntry, RefView } from "./ref-table.ts";
import type { RefUpdate } from "./ref-update.ts";

/** A table is counted by looking up its entries if the older ones have this many times its bytes. Otherwise all are read in order. */
const minRatioForLookups = 16;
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
 * update creates a new one that shares all tables but the newest, so its cost is proportional to the newest table's size. Reads may throw
 * `corrupt`, because large tables are read on demand.
 */
export class RefStack<Newest extends SortedRefs = PackedRefTable> implements RefView {
  /** Memory that the tables take. */
  readonly byteSize: number;
  readonly newest: Newest;
  /** The stack without its newest table. */
  readonly older: RefStack<SortedRefs> | undefined;
  /** Oldest first. */
  readonly tables: readonly SortedRefs[];
  readonly format: ObjectFormat;
  #count: number | undefined;
  #counting: Promise<number> | undefined;

  /** Puts `newest` on top of `older`. `count` is the resulting number of refs, if the caller knows it. */
  constructor(newest: Newest, older: RefStack<SortedRefs> | undefined, format: ObjectFormat, count?: number) {
    this.newest = newest;
    this.older = older;
    this.tables = [...(older?.tables ?? []), newest];
    this.format = format;
    this.byteSize = newest.byteSize + (older?.byteSize ?? 0);
    this.#count = count;
  }

  /** A stack of one table. */
  static of<Table extends SortedRefs>(table: Table, format: ObjectFormat): RefStack<Table> {
    return new RefStack(table, undefined, format);
  }

  /** Puts a table on top. */
  push<Table extends SortedRefs>(table: Table): RefStack<Table> {
    return new RefStack(table, this, this.format);
  }

  /** The same refs, with an empty table on top. */
  grow(): RefStack {
    return new RefStack(emptyRefTable(this.format), this, this.format, this.#count);
  }

  get(name: ByteString): RefEntry | undefined {
    for (let level: RefStack<SortedRefs> | undefined = this; level; level = level.older) {
      const entry = level.newest.get(name);
      if (entry) return isZeroOid(entry.oid) ? undefined : entry;
    }
    return undefined;
  }

  *withPrefix(prefix: ByteString, from: ByteString = prefix): Generator<RefEntry> {
    for (const entry of mergedEntries(this.tables, prefix, from)) if (!isZeroOid(entry.oid)) yield entry;
  }

  /** Git's packed-refs file for the refs that start with `prefix`. Each chunk takes a bounded time to produce. */
  packedRefs(prefix: ByteString = ""): Iterable<Uint8Array> {
    return prefix === "" ? mergedText(this.tables, { keepsTombstones: false }) : textOfPrefix(this.tables, prefix);
  }

  /** The number of refs, if this stack or one that it was updated from has been counted. */
  get knownCount(): number | undefined {
    return this.#count;
  }

  /** The number of refs. The first call may read all of them. */
  async count(): Promise<number> {
    if (this.#count !== undefined) return this.#count;
    this.#counting ??= this.#countAnew().finally(() => {
      this.#counting = undefined;
    });
    this.#count = await this.#counting;
    return this.#count;
  }

  /** Reads all tables, which verifies their digests. Lookups and scans by prefix do not. Errors: `corrupt`. */
  *verify(): Steps<void> {
    for (const table of this.tables) for (const block of table.blocks()) yield 1 + (block.size >> 2);
  }

  /** Whether there are at most `limit` refs. Reads no more of them than that. */
  *hasAtMost(limit: number): Steps<boolean> {
    if (this.#count !== undefined) return this.#count <= limit;
    let count = 0;
    for (const { oid } of mergedEntries(this.tables, "", "")) {
      if (!isZeroOid(oid) && ++count > limit) return false;
      yield 1;
    }
    return true;
  }

  /** The stack after `updates`, each for a different ref. Ignores their old values. */
  update(this: RefStack, updates: readonly RefUpdate[]): RefStack {
    return runSteps(this.updateSteps(updates));
  }

  /** As `update`, for any number of updates. If their old values are this stack's (`areCurrent`), keeping the count needs no lookups. */
  *updateSteps(this: RefStack, updates: readonly RefUpdate[], { areCurrent } = { areCurrent: false }): Steps<RefStack> {
    if (updates.length === 0) return this;
    const entries = yield* toEntries(updates);
    const older = this.older;
    // A ref that only the newest table has needs no tombstone.
    const text = yield* splice(this.newest, entries, (name) => older?.get(name) !== undefined);
    let count = this.#count;
    if (count !== undefined) count += areCurrent ? growthOf(updates) : yield* this.#growth(entries);
    return new RefStack(joinRefTable(text, this.format), older, this.format, count);
  }

  /** The first `limit` refs that differ from `before`, in order. Reads only the tables that the two stacks do not share. */
  *changesSince(before: RefStack, limit: number): Steps<RefChange[]> {
    const changes: RefChange[] = [];
    if (limit > 0) yield* this.visitChangesSince(before, (change) => changes.push(change) < limit);
    return changes;
  }

  /** Like `changesSince`, for any number of refs. Stops when `visit` returns false. */
  *visitChangesSince(before: RefStack, visit: (change: RefChange) => boolean): Steps<void> {
    const differing = this.tables.findIndex((table, at) => table !== before.tables[at]);
    const shared = differing === -1 ? this.tables.length : differing;
    for (const { name } of mergedEntries([...before.tables.slice(shared), ...this.tables.slice(shared)], "", "")) {
      const [old, now] = [before.get(name), this.get(name)];
      if (old?.oid !== now?.oid && !visit({ name, before: old, after: now })) return;
      yield 2 * workOf(name);
    }
  }

  async #countAnew(): Promise<number> {
    const { newest, older } = this;
    const olderBytes = older?.tables.reduce((sum, { textBytes }) => sum + textBytes, 0) ?? 0;
    if (!older || olderBytes < minRatioForLookups * newest.textBytes) return await runInSlices(countRefs(this.tables));
    return (await older.count()) + (await runInSlices(older.#growth(newest.withPrefix(""))));
  }

  /** The change in the number of refs after these changes. */
  *#growth(changes: Iterable<RefEntry>): Steps<number> {
    let growth = 0;
    for (const { name, oid } of changes) {
      growth += (isZeroOid(oid) ? 0 : 1) - (this.get(name) ? 1 : 0);
      yield workOf(name);
    }
    return growth;
  }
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

function growthOf(updates: readonly RefUpdate[]): number {
  return updates.reduce((growth, { oldOid, newOid }) => growth + Number(isZeroOid(oldOid)) - Number(isZeroOid(newOid)), 0);
}

/** Of a lookup, in ordinary items. */
function workOf(name: ByteString): number {
  return 1 + (name.length >> 5);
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
