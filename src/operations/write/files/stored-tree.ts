import type { ByteString } from "../../../base/index.ts";
import { parseTree, type TreeEntry, treeContent, typeOfMode } from "../../../git/index.ts";

const space = 0x20;
const slash = 0x2f;
const zero = 0x30;
/** The first digit of a directory's mode. No other mode has it. */
const firstOfTree = 0x34;

/** Git sorts a directory as if its name ended with a slash. */
export function sortKey({ name, mode }: TreeEntry): ByteString {
  return typeOfMode(mode) === "tree" ? `${name}/` : name;
}

/** The content of a tree object. A binary search finds an entry, so the others are never decoded. */
export class StoredTree {
  #content: Uint8Array;
  readonly #oidLength: number;
  /** The offset of each entry, followed by the end offset of the last one. */
  #starts: readonly number[];

  constructor(content: Uint8Array, oidLength: number) {
    this.#oidLength = oidLength;
    this.#content = content;
    this.#starts = entryStarts(content, oidLength);
    if (this.#isCanonical()) return;
    const entries = new Map<ByteString, TreeEntry>();
    for (const entry of parseTree(content, oidLength)) if (!entries.has(entry.name)) entries.set(entry.name, entry);
    this.#content = treeContent([...entries.values()].sort((a, b) => (sortKey(a) < sortKey(b) ? -1 : 1)));
    this.#starts = entryStarts(this.#content, oidLength);
  }

  get size(): number {
    return this.#starts.length - 1;
  }

  /** The index of the file or directory with this name. */
  find(name: ByteString): number | undefined {
    for (const key of [name, `${name}/`]) {
      const index = this.countBefore(key);
      if (index < this.size && this.#compare(index, key) === 0) return index;
    }
    return undefined;
  }

  /** How many entries come before one with this `sortKey`. */
  countBefore(key: ByteString): number {
    let low = 0;
    for (let high = this.size; low < high; ) {
      const middle = (low + high) >>> 1;
      if (this.#compare(middle, key) < 0) low = middle + 1;
      else high = middle;
    }
    return low;
  }

  entryAt(index: number): TreeEntry | undefined {
    const [entry] = parseTree(this.slice(index, index + 1), this.#oidLength);
    return entry;
  }

  /** The bytes of the entries from `from` up to but not including `to`. */
  slice(from: number, to: number): Uint8Array {
    return this.#content.subarray(this.#starts[from], this.#starts[to]);
  }

  /** Other tools have written unsorted or duplicate entries, and zero-padded modes. Git rejects these in new trees. */
  #isCanonical(): boolean {
    for (let index = 0; index < this.size; index++) {
      if (this.#content[this.#starts[index] as number] === zero) return false;
      if (index > 0 && !this.#followsInOrder(index)) return false;
    }
    return true;
  }

  #followsInOrder(index: number): boolean {
    const content = this.#content;
    let previous = this.#nameStart(index - 1);
    let current = this.#nameStart(index);
    for (; content[current] !== 0 && content[previous] === content[current]; current++) previous++;
    return (content[previous] || this.#afterName(index - 1)) < (content[current] || this.#afterName(index));
  }

  /** Negative if the entry comes before `key`. */
  #compare(index: number, key: ByteString): number {
    const name = this.#nameStart(index);
    for (let at = 0; ; at++) {
      const byte = this.#content[name + at];
      const difference = (byte || this.#afterName(index)) - (at < key.length ? key.charCodeAt(at) : 0);
      if (difference !== 0 || !byte) return difference;
    }
  }

  #nameStart(index: number): number {
    let at = this.#starts[index] as number;
    while (this.#content[at] !== 0 && this.#content[at++] !== space);
    return at;
  }

  /** The byte that git compares past the end of the name. */
  #afterName(index: number): number {
    return this.#content[this.#starts[index] as number] === firstOfTree ? slash : 0;
  }
}

/** A malformed tail is ignored. */
function entryStarts(content: Uint8Array, oidLength: number): readonly number[] {
  const starts: number[] = [];
  for (let at = 0; at <= content.length; at += 1 + oidLength / 2) {
    starts.push(at);
    while (at < content.length && content[at] !== 0) at++;
  }
  return starts;
}
