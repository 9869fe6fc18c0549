import { createHash } from "node:crypto";
import { promisify } from "node:util";
import { constants, createDeflate, deflate, deflateSync, type ZlibOptions } from "node:zlib";
import { CodedError, nextSlice, pipeThrough, Slices } from "../../base/index.ts";
import { type ObjectFormat, oidLength } from "../../refs/index.ts";
import type { TreeEntry } from "./parse-tree.ts";

/** In octal digits. */
const longestMode = 6;

/** An object that the server itself makes. */
export interface NewObject {
  readonly type: "commit" | "tree" | "blob" | "tag";
  readonly content: Uint8Array;
}

/** A new object that is too large for memory. */
export interface LargeObject {
  readonly type: "blob";
  readonly sizeBytes: number;
  /** Reads the content from the start. */
  read(): AsyncIterable<Uint8Array>;
}

const compress = promisify(deflate);
const typeNumbers = { commit: 1, tree: 2, blob: 3, tag: 4 } as const;
const headerBytes = 12;
const packVersion = 2;
/** Small entries are coalesced into chunks of this size. */
const chunkBytes = 64 * 1024;

/** The id that git gives to an object. */
export function objectIdOf({ type, content }: NewObject, format: ObjectFormat): string {
  return createHash(format).update(`${type} ${content.length}\0`).update(content).digest("hex");
}

/**
 * Makes a pack of objects, and of those in the pack `others` if there is one. An object must not be in both. Without objects, `others` passes
 * through unchanged. Errors: those of `others`, `git_failed` if it must be extended and is no pack.
 */
export async function* makePack(
  objects: readonly (NewObject | LargeObject)[],
  format: ObjectFormat,
  others?: AsyncIterable<Uint8Array>,
): AsyncGenerator<Uint8Array, void, undefined> {
  if (others && objects.length === 0) return yield* others;
  const hash = createHash(format);
  let waiting: Uint8Array[] = [];
  let waitingBytes = 0;
  for await (const part of parts(objects, format, others)) {
    hash.update(part);
    waiting.push(part);
    waitingBytes += part.length;
    if (waitingBytes < chunkBytes) continue;
    yield Buffer.concat(waiting);
    waiting = [];
    waitingBytes = 0;
  }
  yield Buffer.concat([...waiting, hash.digest()]);
}

/** Everything but the checksum. */
async function* parts(
  objects: readonly (NewObject | LargeObject)[],
  format: ObjectFormat,
  others: AsyncIterable<Uint8Array> | undefined,
): AsyncGenerator<Uint8Array, void, undefined> {
  if (others) yield* extendPack(others, objects.length, oidLength(format) / 2);
  else yield header(objects.length);
  const slices = new Slices();
  for (const object of objects) {
    if (slices.isOver(8 + ("content" in object ? object.content.length >> 7 : 0))) await nextSlice();
    if ("content" in object) {
      const { type, content } = object;
      const options = deflateOptions(object);
      // The thread pool costs more than compressing a small object, but a large one would block the event loop.
      const compressed = content.length < chunkBytes ? deflateSync(content, options) : await compress(content, options);
      yield Buffer.concat([entryHeader(type, content.length), compressed]);
    } else {
      yield entryHeader(object.type, object.sizeBytes);
      yield* pipeThrough(object.read(), createDeflate());
    }
  }
}

/** By default zlib takes a quarter of a megabyte for each object, which costs more than compressing a small one. */
function deflateOptions({ type, content: { length } }: NewObject): ZlibOptions {
  const windowBits = Math.min(constants.Z_MAX_WINDOWBITS, Math.ceil(Math.log2(length + 512)));
  // Most of a tree is hashes, which no compression makes smaller.
  const level = type === "tree" ? constants.Z_NO_COMPRESSION : constants.Z_DEFAULT_COMPRESSION;
  return { level, windowBits, memLevel: windowBits - 7, chunkSize: Math.min(length + constants.Z_MIN_CHUNK, chunkBytes) };
}

/** A pack without its checksum, with a header that announces more objects. */
async function* extendPack(pack: AsyncIterable<Uint8Array>, more: number, checksumBytes: number): AsyncGenerator<Uint8Array> {
  let held = Buffer.alloc(0);
  let begun = false;
  for await (const chunk of pack) {
    held = Buffer.concat([held, chunk]);
    if (held.length < headerBytes + checksumBytes) continue;
    if (!begun) {
      if (held.toString("latin1", 0, 4) !== "PACK") break;
      yield header(held.readUInt32BE(8) + more);
      held = held.subarray(headerBytes);
      begun = true;
    }
    yield held.subarray(0, -checksumBytes);
    held = held.subarray(-checksumBytes);
  }
  if (!begun) throw new CodedError("git_failed", "git wrote no pack");
}

function header(objectCount: number): Buffer {
  const bytes = Buffer.alloc(headerBytes);
  bytes.write("PACK", "latin1");
  bytes.writeUInt32BE(packVersion, 4);
  bytes.writeUInt32BE(objectCount, 8);
  return bytes;
}

/** The type and the size: four bits of it in the first byte, seven in each further one. The highest bit marks a continuation. */
function entryHeader(type: NewObject["type"], sizeBytes: number): Buffer {
  const bytes = [(typeNumbers[type] << 4) | (sizeBytes & 15)];
  for (let left = Math.floor(sizeBytes / 16); left > 0; left = Math.floor(left / 128)) {
    bytes[bytes.length - 1] = (bytes.at(-1) as number) | 0x80;
    bytes.push(left & 127);
  }
  return Buffer.from(bytes);
}

/** The content of a tree object. The caller sorts the entries as git does. */
export function treeContent(entries: readonly TreeEntry[]): Uint8Array {
  const bytes = Buffer.allocUnsafe(entries.reduce((sum, { name, oid }) => sum + longestMode + 2 + name.length + oid.length / 2, 0));
  let end = 0;
  for (const { mode, name, oid } of entries) {
    end += bytes.write(`${mode.toString(8)} ${name}\0`, end, "latin1");
    end += bytes.write(oid, end, "hex");
  }
  return bytes.subarray(0, end);
}

/** The id of the tree object with this content. */
export function treeOid(content: Uint8Array, format: ObjectFormat): string {
  return objectIdOf({ type: "tree", content }, format);
}
