import { CodedError } from "../../base/index.ts";
import type { LocalPack, ObjectFormat } from "../../refs/index.ts";
import type { GitObject } from "./catfile.ts";
import { RandomAccessFile } from "./random-access-file.ts";

const headerBytes = 8;
const fanoutBytes = 1024;
/** Where the object ids of an index begin. */
export const namesOffset: number = headerBytes + fanoutBytes;
/** The object types by the kind of a pack entry. The other kinds are deltas. */
export const entryTypes = [undefined, "commit", "tree", "blob", "tag"] as const;
export const offsetDelta = 6;
export const refDelta = 7;
/** Longer than any delta chain that git writes. */
const maxChain = 10_000;

/** Finds out whether a pack has an object, and of which type, without a child. */
export class PackIndex implements AsyncDisposable {
  readonly #index: RandomAccessFile;
  readonly #pack: RandomAccessFile;
  readonly #hashBytes: number;
  readonly #fanout: Buffer;

  private constructor(index: RandomAccessFile, pack: RandomAccessFile, hashBytes: number, fanout: Buffer) {
    this.#index = index;
    this.#pack = pack;
    this.#hashBytes = hashBytes;
    this.#fanout = fanout;
  }

  /** Errors: `corrupt` if this is not a pack index of version 2. */
  static async open(files: LocalPack, objectFormat: ObjectFormat): Promise<PackIndex> {
    const index = await RandomAccessFile.open(files.indexFile, files.content?.index);
    try {
      const head = await index.read(0, headerBytes + fanoutBytes);
      if (head.toString("latin1", 0, headerBytes) !== "\xfftOc\0\0\0\x02") throw new CodedError("corrupt", "not a pack index of version 2");
      const pack = await RandomAccessFile.open(files.packFile, files.content?.pack);
      return new PackIndex(index, pack, objectFormat === "sha1" ? 20 : 32, head.subarray(headerBytes));
    } catch (error) {
      await index[Symbol.asyncDispose]();
      throw error;
    }
  }

  /** Undefined if the pack does not have the object. Errors: `corrupt`. */
  async typeOf(oid: string): Promise<GitObject["type"] | undefined> {
    let offset = await this.#find(Buffer.from(oid, "hex"));
    for (let step = 0; offset !== undefined && step < maxChain; step++) {
      // The size takes at most 10 bytes. An offset of at most 10 bytes or an object id follows.
      const entry = await this.#pack.read(offset, 10 + this.#hashBytes);
      const kind = ((entry[0] ?? 0) >> 4) & 7;
      const type = entryTypes[kind];
      if (type) return type;
      let at = 0;
      while (((entry[at++] ?? 0) & 0x80) !== 0);
      if (kind === offsetDelta) offset -= backwardOffset(entry, at);
      else if (kind === refDelta) offset = await this.#find(entry.subarray(at, at + this.#hashBytes));
      else throw new CodedError("corrupt", "unknown kind of pack entry", { kind });
    }
    return undefined;
  }

  /** Counts the entries that repeat an earlier object id. */
  async countDuplicates(): Promise<number> {
    const width = this.#hashBytes;
    const names = await this.#index.read(headerBytes + fanoutBytes, this.#fanout.readUInt32BE(255 * 4) * width);
    let duplicates = 0;
    for (let at = width; at < names.length; at += width) if (names.compare(names, at - width, at, at, at + width) === 0) duplicates++;
    return duplicates;
  }

  async [Symbol.asyncDispose](): Promise<void> {
    await Promise.all([this.#index[Symbol.asyncDispose](), this.#pack[Symbol.asyncDispose]()]);
  }

  async #find(oid: Buffer): Promise<number | undefined> {
    const first = oid[0] ?? 0;
    let low = first === 0 ? 0 : this.#fanout.readUInt32BE((first - 1) * 4);
    let high = this.#fanout.readUInt32BE(first * 4);
    const names = headerBytes + fanoutBytes;
    while (low < high) {
      const middle = (low + high) >>> 1;
      const order = Buffer.compare(await this.#index.read(names + middle * this.#hashBytes, this.#hashBytes), oid);
      if (order === 0) return await this.#offset(middle);
      if (order < 0) low = middle + 1;
      else high = middle;
    }
    return undefined;
  }

  async #offset(position: number): Promise<number> {
    const count = this.#fanout.readUInt32BE(255 * 4);
    const offsets = headerBytes + fanoutBytes + count * (this.#hashBytes + 4);
    const value = (await this.#index.read(offsets + position * 4, 4)).readUInt32BE(0);
    if (value < 0x80000000) return value;
    const large = await this.#index.read(offsets + count * 4 + (value - 0x80000000) * 8, 8);
    return Number(large.readBigUInt64BE(0));
  }
}

/** How far before an offset delta its base is. */
export function backwardOffset(entry: Buffer, start: number): number {
  let at = start;
  let byte = entry[at++] ?? 0;
  let value = byte & 0x7f;
  while ((byte & 0x80) !== 0) {
    byte = entry[at++] ?? 0;
    value = (value + 1) * 128 + (byte & 0x7f);
  }
  return value;
}
