import { readFile, stat } from "node:fs/promises";
import { constants, inflateSync } from "node:zlib";
import { errnoOf } from "../../base/index.ts";
import { type LocalPack, type ObjectFormat, oidLength } from "../../refs/index.ts";
import type { GitObject } from "./catfile.ts";
import { backwardOffset, entryTypes, namesOffset, offsetDelta, refDelta } from "./pack-index.ts";

/** Within these, decoding takes less time than starting a child. */
const maxObjects = 1000;
const maxPackBytes = 1024 ** 2;
const maxDecodedBytes = 4 * 1024 ** 2;

type Decoded = Pick<GitObject, "type"> & { readonly content: Buffer };

const blob: Decoded = { type: "blob", content: Buffer.alloc(0) };

/** The commits, trees and tags of a pack that git has indexed, by their ids. Undefined if the pack is too large to be decoded in this process. */
export async function readSmallPack(files: LocalPack, format: ObjectFormat): Promise<ReadonlyMap<string, Decoded> | undefined> {
  if (files.objectCount > maxObjects) return undefined;
  if (!files.content && (await stat(files.packFile)).size > maxPackBytes) return undefined;
  const { pack, index } = files.content ?? { pack: await readFile(files.packFile), index: await readFile(files.indexFile) };
  return new SmallPack(bufferOf(pack), bufferOf(index), oidLength(format) / 2).decodeAll();
}

class SmallPack {
  readonly #pack: Buffer;
  readonly #hashBytes: number;
  readonly #offsets = new Map<string, number>();
  /** Undefined for an entry that is being decoded. */
  readonly #decoded = new Map<number, Decoded | undefined>();
  #leftBytes = maxDecodedBytes;

  constructor(pack: Buffer, index: Buffer, hashBytes: number) {
    this.#pack = pack;
    this.#hashBytes = hashBytes;
    const count = index.readUInt32BE(namesOffset - 4);
    const offsets = namesOffset + count * (hashBytes + 4);
    for (let at = 0; at < count; at++) {
      const name = namesOffset + at * hashBytes;
      this.#offsets.set(index.toString("hex", name, name + hashBytes), index.readUInt32BE(offsets + at * 4));
    }
  }

  decodeAll(): ReadonlyMap<string, Decoded> | undefined {
    const objects = new Map<string, Decoded>();
    for (const [oid, offset] of this.#offsets) {
      const object = this.#at(offset);
      if (!object) return undefined;
      if (object !== blob) objects.set(oid, object);
    }
    return objects;
  }

  /** Undefined if the object is too large, or is its own delta base, as it can seem to be in a pack that has an object twice. */
  #at(offset: number | undefined): Decoded | undefined {
    if (offset === undefined) return undefined;
    if (!this.#decoded.has(offset)) {
      this.#decoded.set(offset, undefined);
      this.#decoded.set(offset, this.#decode(offset));
    }
    return this.#decoded.get(offset);
  }

  #decode(offset: number): Decoded | undefined {
    const pack = this.#pack;
    const kind = (pack.readUInt8(offset) >> 4) & 7;
    let at = afterVarint(pack, offset);
    const type = entryTypes[kind];
    if (type === "blob") return blob;
    if (type) {
      const content = this.#inflate(at);
      return content && { type, content };
    }
    let base: Decoded | undefined;
    if (kind === offsetDelta) {
      base = this.#at(offset - backwardOffset(pack, at));
      at = afterVarint(pack, at);
    } else if (kind === refDelta) {
      base = this.#at(this.#offsets.get(pack.toString("hex", at, at + this.#hashBytes)));
      at += this.#hashBytes;
    }
    if (!base || base === blob) return base;
    const delta = this.#inflate(at);
    const content = delta && this.#applyDelta(base.content, delta);
    return content && { type: base.type, content };
  }

  #inflate(at: number): Buffer | undefined {
    try {
      const bytes = inflateSync(this.#pack.subarray(at), { maxOutputLength: this.#leftBytes + 1, chunkSize: 32 * constants.Z_MIN_CHUNK });
      return this.#take(bytes.length) ? bytes : undefined;
    } catch (error) {
      if (errnoOf(error) === "ERR_BUFFER_TOO_LARGE") return undefined;
      throw error;
    }
  }

  /** The format is that of gitformat-pack(5): the sizes of base and result, then instructions that copy from the base or insert bytes. */
  #applyDelta(base: Buffer, delta: Buffer): Buffer | undefined {
    const sizeAt = afterVarint(delta, 0);
    let at = afterVarint(delta, sizeAt);
    const sizeBytes = delta.subarray(sizeAt, at).reduceRight((size, byte) => size * 128 + (byte & 0x7f), 0);
    if (!this.#take(sizeBytes)) return undefined;
    const result = Buffer.alloc(sizeBytes);
    const operand = (present: number) => {
      let value = 0;
      for (let byte = 0; present >> byte !== 0; byte++) if ((present >> byte) & 1) value += delta.readUInt8(at++) * 256 ** byte;
      return value;
    };
    for (let written = 0; at < delta.length; ) {
      // An instruction costs as much time as many bytes.
      if (!this.#take(64)) return undefined;
      const instruction = delta.readUInt8(at++);
      if (instruction & 0x80) {
        const from = operand(instruction & 0x0f);
        written += base.copy(result, written, from, from + (operand((instruction >> 4) & 0x07) || 0x10000));
      } else {
        written += delta.copy(result, written, at, at + instruction);
        at += instruction;
      }
    }
    return result;
  }

  #take(bytes: number): boolean {
    if (bytes > this.#leftBytes) return false;
    this.#leftBytes -= bytes;
    return true;
  }
}

function afterVarint(bytes: Buffer, start: number): number {
  let at = start;
  while (bytes.readUInt8(at++) & 0x80);
  return at;
}

function bufferOf(bytes: Uint8Array): Buffer {
  return Buffer.from(bytes.buffer, bytes.byteOffset, bytes.length);
}
