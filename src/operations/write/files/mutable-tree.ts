import { type ByteString, forEachInSlices, nextSlice, runInSlices, Slices, sortSteps } from "../../../base/index.ts";
import { type NewObject, objectIdOf, type TreeEntry, treeContent } from "../../../git/index.ts";
import type { ObjectFormat } from "../../../refs/index.ts";
import { StoredTree, sortKey } from "./stored-tree.ts";

const treeMode = 0o040000;

interface KeyedEntry {
  readonly entry: TreeEntry;
  readonly key: ByteString;
}

/** A tree that can be edited. Entries that are never accessed are not decoded. */
export class MutableTree {
  readonly #stored: StoredTree;
  /** The entries that were accessed or changed. Undefined means that there is no such entry. */
  readonly #overrides = new Map<ByteString, TreeEntry | MutableTree | undefined>();
  /** The indexes of the stored entries that `#overrides` replaces. */
  readonly #overridden: number[] = [];
  #size: number;
  /** The id of the tree. Undefined once something in it has changed. */
  oid: string | undefined;

  /** Without an object, the tree is new and empty. */
  constructor(object?: { readonly oid: string; readonly content: Uint8Array }) {
    this.oid = object?.oid;
    this.#stored = new StoredTree(object?.content ?? new Uint8Array(), object?.oid.length ?? 0);
    this.#size = this.#stored.size;
  }

  get isEmpty(): boolean {
    return this.#size === 0;
  }

  /** A second call returns the same entry. */
  get(name: ByteString): TreeEntry | MutableTree | undefined {
    if (this.#overrides.has(name)) return this.#overrides.get(name);
    const index = this.#stored.find(name);
    const entry = index === undefined ? undefined : this.#stored.entryAt(index);
    if (index !== undefined) this.#overridden.push(index);
    this.#overrides.set(name, entry);
    return entry;
  }

  /** Replaces any entry with this name. */
  set(name: ByteString, entry: TreeEntry | MutableTree): void {
    if (!this.get(name)) this.#size++;
    this.#overrides.set(name, entry);
  }

  delete(name: ByteString): void {
    if (this.get(name)) this.#size--;
    this.#overrides.set(name, undefined);
  }

  /** Returns the id of the tree. Adds the new tree objects in it to `trees`. */
  async write(format: ObjectFormat, trees: Map<string, NewObject>, slices = new Slices()): Promise<string> {
    if (this.oid !== undefined) return this.oid;
    // This also unwinds the stack, which a deep tree would overflow.
    await (slices.isOver(8) ? nextSlice() : undefined);
    const entries: KeyedEntry[] = [];
    for (const [name, own] of this.#overrides) {
      if (slices.isOver()) await nextSlice();
      const entry = own instanceof MutableTree ? { name, mode: treeMode, oid: await own.write(format, trees, slices) } : own;
      if (entry) entries.push({ entry, key: sortKey(entry) });
    }
    const written: NewObject = { type: "tree", content: await this.#contentWith(entries) };
    this.oid = objectIdOf(written, format);
    trees.set(this.oid, written);
    return this.oid;
  }

  /** Merges `entries` with the remaining stored entries. */
  async #contentWith(entries: KeyedEntry[]): Promise<Uint8Array> {
    const stored = this.#stored;
    const gaps = this.#overridden.toSorted((a, b) => b - a);
    const parts: Uint8Array[] = [];
    let from = 0;
    const copyUpTo = (end: number) => {
      for (let gap = gaps.at(-1); gap !== undefined && gap < end; gap = gaps.at(-1)) {
        parts.push(stored.slice(from, gap));
        from = gap + 1;
        gaps.pop();
      }
      if (from < end) parts.push(stored.slice(from, end));
      from = end;
    };
    await forEachInSlices(await runInSlices(sortSteps(entries, (a, b) => (a.key < b.key ? -1 : 1))), ({ entry, key }) => {
      copyUpTo(stored.countBefore(key));
      parts.push(treeContent([entry]));
    });
    copyUpTo(stored.size);
    return Buffer.concat(parts);
  }
}
