import type { ByteString, Steps } from "../base/index.ts";
import type { RefView, SymbolicRefs } from "./ref-table.ts";
import type { RefUpdate } from "./ref-update.ts";
import { SortedNames } from "./sorted-names.ts";

interface Change {
  readonly update: RefUpdate;
  /** The ref's value in the table. */
  readonly tableOid: string;
}

/** A ref table with changes that are not written yet. */
export class RefOverlay {
  readonly #table: RefView;
  readonly #zero: string;
  readonly #changes = new Map<ByteString, Change>();
  /** The changed refs that exist, each with a slash at its end. Then two that conflict are neighbours, however deep they are. */
  readonly #existing = new SortedNames();
  #symbolicRefs: SymbolicRefs;
  /** The last lookup in the table: an update reads its ref several times. */
  #lastRead = { ref: "", oid: "" };
  /** A directory, with its slash, such that the table has no ref with its name or that of a parent. Updates often share one. */
  #freeDirectory: ByteString = "refs/";

  constructor(table: RefView, zero: string, symbolicRefs: SymbolicRefs) {
    this.#table = table;
    this.#zero = zero;
    this.#symbolicRefs = symbolicRefs;
  }

  /** The symbolic refs that are not deleted. */
  get symbolicRefs(): SymbolicRefs {
    return this.#symbolicRefs;
  }

  /** The value of a ref, or of the target of a symbolic ref; all zeros if that does not exist. */
  oid(name: ByteString): string {
    const ref = this.#symbolicRefs.get(name) ?? name;
    return this.#changes.get(ref)?.update.newOid ?? this.#tableOid(ref);
  }

  /**
   * Changes a ref, or deletes a symbolic ref. Returns a function that undoes the change. Undo several changes in reverse order.
   */
  set(update: RefUpdate): () => void {
    const symbolicRefs = this.#symbolicRefs;
    if (symbolicRefs.has(update.ref)) this.#symbolicRefs = new Map([...symbolicRefs].filter(([name]) => name !== update.ref));
    const before = this.#changes.get(update.ref);
    const after = { update, tableOid: before?.tableOid ?? this.#tableOid(update.ref) };
    this.#replace(update.ref, before, after);
    return () => {
      this.#replace(update.ref, after, before);
      this.#symbolicRefs = symbolicRefs;
    };
  }

  /** Returns a ref that has a directory/file conflict with `ref`. */
  conflictWith(ref: ByteString): ByteString | undefined {
    const below = `${ref}/`;
    for (const name of this.#symbolicRefs.keys())
      if (name.startsWith(below) || (ref[name.length] === "/" && ref.startsWith(name))) return name;
    const parent = this.#parentInTable(ref);
    if (parent !== undefined) return parent;
    const [before, after] = this.#existing.around(below);
    if (before !== undefined && below.startsWith(before)) return before.slice(0, -1);
    for (const entry of this.#table.withPrefix(below)) {
      if (this.oid(entry.name) !== this.#zero) return entry.name;
    }
    return after !== below && after?.startsWith(below) ? after.slice(0, -1) : undefined;
  }

  /** The net changes against the table, with the table's values as their old values. */
  *changes(): Steps<RefUpdate[]> {
    const changes: RefUpdate[] = [];
    for (const { update, tableOid } of this.#changes.values()) {
      if (update.newOid !== tableOid) changes.push(update.oldOid === tableOid ? update : { ...update, oldOid: tableOid });
      yield 1;
    }
    return changes;
  }

  #tableOid(ref: ByteString): string {
    if (this.#lastRead.ref !== ref) this.#lastRead = { ref, oid: this.#table.get(ref)?.oid ?? this.#zero };
    return this.#lastRead.oid;
  }

  /** A ref of the table that is not deleted, and whose name is that of a directory of `ref`. */
  #parentInTable(ref: ByteString): ByteString | undefined {
    let shared = 0;
    while (shared < ref.length && ref[shared] === this.#freeDirectory[shared]) shared++;
    let isFree = true;
    for (let at = ref.indexOf("/", Math.max(shared, "refs/".length)); at !== -1; at = ref.indexOf("/", at + 1)) {
      const name = ref.slice(0, at);
      if (!this.#table.get(name)) continue;
      if (this.oid(name) !== this.#zero) return name;
      isFree = false;
    }
    if (isFree) this.#freeDirectory = ref.slice(0, ref.lastIndexOf("/") + 1);
    return undefined;
  }

  #replace(ref: ByteString, before: Change | undefined, after: Change | undefined): void {
    const exists = (change: Change | undefined) => (change !== undefined && change.update.newOid !== this.#zero ? 1 : 0);
    const delta = exists(after) - exists(before);
    if (delta > 0) this.#existing.add(`${ref}/`);
    else if (delta < 0) this.#existing.delete(`${ref}/`);
    if (after) this.#changes.set(ref, after);
    else this.#changes.delete(ref);
  }
}
