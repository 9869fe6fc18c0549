import type { ByteString } from "../../base/index.ts";
import { parseTree, type TreeEntry, treeContent, typeOfMode } from "../../git/index.ts";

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
  readonly #content: Uint8Array;
  readonly #oidLength: number;
  /** Where each entry begins, and then where the last one ends. */
  readonly #starts: readonly number[];

  constructor(content: Uint8Array, oidLength: number) {
    const starts = entryStarts(content, oidLength);
    // Other programs have written modes with a zero before them, which git refuses in new trees.
    const isPadded = starts.some((at) => content[at] === zero);
    this.#content = isPadded ? treeContent([...parseTree(content, oidLength)]) : content;
    this.#starts = isPadded ? entryStarts(this.#content, oidLength) : starts;
    this.#oidLength = oidLength;
  }

  get size(): number {
    return this.#starts.length - 1;
  }

  /** The number of the file or directory with this name. */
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

  /** The bytes of the entries from `from` up to and without `to`. */
  slice(from: number, to: number): Uint8Array {
    return this.#content.subarray(this.#starts[from], this.#starts[to]);
  }

  /** Negative if the entry comes before `key`. */
  #compare(index: number, key: ByteString): number {
    const content = this.#content;
    let name = this.#starts[index] as number;
    const isTree = content[name] === firstOfTree;
    const nameEnd = (this.#starts[index + 1] as number) - this.#oidLength / 2 - 1;
    while (name < nameEnd && content[name++] !== space);
    const length = nameEnd - name + (isTree ? 1 : 0);
    for (let at = 0; at < length && at < key.length; at++) {
      const difference = (name + at === nameEnd ? slash : (content[name + at] as number)) - key.charCodeAt(at);
      if (difference !== 0) return difference;
    }
    return length - key.length;
  }
}

/** A malformed end is left out. */
function entryStarts(content: Uint8Array, oidLength: number): readonly number[] {
  const starts: number[] = [];
  for (let at = 0; at <= content.length; at += 1 + oidLength / 2) {
    starts.push(at);
    while (at < content.length && content[at] !== 0) at++;
  }
  return starts;
}
