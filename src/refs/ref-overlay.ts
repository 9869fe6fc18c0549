import type { ByteString, Steps } from "../base/index.ts";
import type { RefView, SymbolicRefs } from "./ref-table.ts";
import type { RefUpdate } from "./ref-update.ts";
import { SortedNames } from "./sorted-names.ts";

/** A ref table with changes that are not written yet. */
export class RefOverlay {
  readonly #table: RefView;
  readonly #zero: string;
  readonly #changes = new Map<ByteString, RefUpdate>();
  /** The changed refs that exist, each with a slash at its end. Then two that conflict are neighbours, however deep they are. */
  readonly #existing = new SortedNames();
  #symbolicRefs: SymbolicRefs;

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
    return this.#changes.get(ref)?.newOid ?? this.#table.get(ref)?.oid ?? this.#zero;
  }

  /**
   * Changes a ref, or deletes a symbolic ref. Returns a function that undoes the change. Undo several changes in reverse order.
   */
  set(update: RefUpdate): () => void {
    const symbolicRefs = this.#symbolicRefs;
    if (symbolicRefs.has(update.ref)) this.#symbolicRefs = new Map([...symbolicRefs].filter(([name]) => name !== update.ref));
    const before = this.#changes.get(update.ref);
    this.#replace(update.ref, before, update);
    return () => {
      this.#replace(update.ref, update, before);
      this.#symbolicRefs = symbolicRefs;
    };
  }

  /** Returns a ref that has a directory/file conflict with `ref`. */
  conflictWith(ref: ByteString): ByteString | undefined {
    const below = `${ref}/`;
    for (const name of this.#symbolicRefs.keys())
      if (name.startsWith(below) || (ref[name.length] === "/" && ref.startsWith(name))) return name;
    for (let at = ref.indexOf("/", "refs/".length); at !== -1; at = ref.indexOf("/", at + 1)) {
      const name = ref.slice(0, at);
      if (this.#table.get(name) && this.oid(name) !== this.#zero) return name;
    }
    const [before, after] = this.#existing.around(below);
    if (before !== undefined && below.startsWith(before)) return before.slice(0, -1);
    for (const entry of this.#table.withPrefix(below)) {
      if (this.oid(entry.name) !== this.#zero) return entry.name;
    }
    return after !== below && after?.startsWith(below) ? after.slice(0, -1) : undefined;
  }

  /** The net changes against the table. */
  *changes(): Steps<RefUpdate[]> {
    const changes: RefUpdate[] = [];
    for (const change of this.#changes.values()) {
      if (change.newOid !== (this.#table.get(change.ref)?.oid ?? this.#zero)) changes.push(change);
      yield 1;
    }
    return changes;
  }

  #replace(ref: ByteString, before: RefUpdate | undefined, after: RefUpdate | undefined): void {
    const exists = (update: RefUpdate | undefined) => (update !== undefined && update.newOid !== this.#zero ? 1 : 0);
    const delta = exists(after) - exists(before);
    if (delta > 0) this.#existing.add(`${ref}/`);
    else if (delta < 0) this.#existing.delete(`${ref}/`);
    if (after) this.#changes.set(ref, after);
    else this.#changes.delete(ref);
  }
}
