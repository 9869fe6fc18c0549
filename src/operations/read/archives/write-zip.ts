import { isUtf8 } from "node:buffer";
import { promisify } from "node:util";
import { createDeflateRaw, deflateRaw } from "node:zlib";
import { type ByteString, crc32, pipeThrough } from "../../../base/index.ts";
import { type Chunks, readAll } from "../byte-stream.ts";
import type { ArchivedFile } from "./archived-files.ts";
import type { TarHeader } from "./tar-reader.ts";

const compress = promisify(deflateRaw);
/** Files up to this size are buffered and compressed in one call, several concurrently. */
const maxBufferedBytes = 256 * 1024;
const concurrency = 16;
/** Sizes and offsets from this value on need ZIP64 fields. It leaves a margin, since compression may grow the data. */
const zip64MinBytes = 0xf0000000;
const zip64MinCount = 0xffff;
const flags = { sizesFollow: 0x08, utf8: 0x800 };

/** A file whose content is compressed, or about to be. */
interface ZipEntry {
  readonly header: TarHeader;
  readonly crc: number;
  readonly sizeBytes: number;
  readonly packedBytes: number;
  readonly isDeflated: boolean;
  /** The content exceeds `maxBufferedBytes`, so its sizes follow it in a data descriptor. */
  readonly isStreamed: boolean;
}

/** Writes files as a zip archive. `comment` is called after all files are written. */
export async function* writeZip(files: AsyncIterable<ArchivedFile>, comment: () => ByteString): AsyncGenerator<Uint8Array> {
  const directory: Buffer[] = [];
  let offset = 0;
  const packing: Promise<{ readonly packed: ZipEntry; readonly content: Buffer }>[] = [];
  const writeNext = async () => {
    const { packed, content } = (await packing.shift()) as Awaited<(typeof packing)[number]>;
    const bytes = Buffer.concat([localHeader(packed), content]);
    directory.push(directoryEntry(packed, offset));
    offset += bytes.length;
    return bytes;
  };
  for await (const file of files) {
    if (file.sizeBytes <= maxBufferedBytes) {
      const packed = compressBuffered(file.header, await readAll(file.content));
      // A rejection is handled when `writeNext` awaits it.
      packed.catch(() => {});
      packing.push(packed);
      if (packing.length >= concurrency) yield await writeNext();
      continue;
    }
    while (packing.length > 0) yield await writeNext();
    const start = offset;
    const sums = { crc: 0, sizeBytes: file.sizeBytes, packedBytes: 0 };
    const unsummed: ZipEntry = { header: file.header, ...sums, isDeflated: true, isStreamed: true };
    const head = localHeader(unsummed);
    yield head;
    for await (const chunk of pipeThrough(withCrc(file.content, sums), createDeflateRaw())) {
      sums.packedBytes += chunk.length;
      yield chunk;
    }
    const packed = { ...unsummed, ...sums };
    const tail = dataDescriptor(packed);
    yield tail;
    directory.push(directoryEntry(packed, start));
    offset += head.length + sums.packedBytes + tail.length;
  }
  while (packing.length > 0) yield await writeNext();
  const entries = Buffer.concat(directory);
  yield entries;
  yield endOfDirectory(directory.length, entries.length, offset, comment());
}

async function compressBuffered(header: TarHeader, content: Buffer) {
  const deflated = content.length > 0 ? await compress(content) : content;
  const isDeflated = deflated.length < content.length;
  const stored = header.type === "link" ? Buffer.from(header.linkTarget, "latin1") : isDeflated ? deflated : content;
  const original = header.type === "link" ? stored : content;
  const sizes = { sizeBytes: original.length, packedBytes: stored.length };
  return { packed: { header, crc: crc32(original), ...sizes, isDeflated, isStreamed: false }, content: stored };
}

async function* withCrc(content: Chunks, sums: { crc: number }): AsyncGenerator<Uint8Array> {
  for await (const chunk of content) {
    sums.crc = crc32(chunk, sums.crc);
    yield chunk;
  }
}

/** The fields shared by the local header and the central directory entry: from the flags to the name length. */
function commonFields({ header, crc, sizeBytes, packedBytes, isDeflated, isStreamed }: ZipEntry, name: Buffer, hasSizes: boolean): Buffer {
  const fields = Buffer.alloc(22);
  const isText = name.every((byte) => byte < 0x80) || !isUtf8(name);
  fields.writeUInt16LE((isStreamed ? flags.sizesFollow : 0) | (isText ? 0 : flags.utf8), 0);
  fields.writeUInt16LE(isDeflated ? 8 : 0, 2);
  fields.writeUInt32LE(dosTime(header.modifiedSeconds), 4);
  if (hasSizes) {
    const isZip64 = sizeBytes >= zip64MinBytes;
    fields.writeUInt32LE(crc, 8);
    fields.writeUInt32LE(isZip64 ? 0xffffffff : packedBytes, 12);
    fields.writeUInt32LE(isZip64 ? 0xffffffff : sizeBytes, 16);
  }
  fields.writeUInt16LE(name.length, 20);
  return fields;
}

function localHeader(file: ZipEntry): Buffer {
  const name = Buffer.from(file.header.path, "latin1");
  const isZip64 = file.sizeBytes >= zip64MinBytes;
  const extra = Buffer.concat([timeExtra(file.header), isZip64 ? zip64Extra([0, 0]) : Buffer.alloc(0)]);
  const fields = commonFields(file, name, !file.isStreamed);
  if (isZip64) fields.fill(0xff, 12, 20);
  return Buffer.concat([uint32(0x04034b50), uint16(isZip64 ? 45 : 20), fields, uint16(extra.length), name, extra]);
}

function dataDescriptor({ crc, packedBytes, sizeBytes }: ZipEntry): Buffer {
  const size = sizeBytes >= zip64MinBytes ? uint64 : uint32;
  return Buffer.concat([uint32(0x08074b50), uint32(crc), size(packedBytes), size(sizeBytes)]);
}

function directoryEntry(file: ZipEntry, offset: number): Buffer {
  const name = Buffer.from(file.header.path, "latin1");
  const isZip64 = file.sizeBytes >= zip64MinBytes;
  const hasZip64Offset = offset >= zip64MinBytes;
  const zip64Values = [...(isZip64 ? [file.sizeBytes, file.packedBytes] : []), ...(hasZip64Offset ? [offset] : [])];
  const extra = Buffer.concat([timeExtra(file.header), zip64Values.length > 0 ? zip64Extra(zip64Values) : Buffer.alloc(0)]);
  const version = zip64Values.length > 0 ? 45 : 20;
  // Made by a Unix system, so the attributes hold a mode.
  const madeBy = uint16((3 << 8) | version);
  const rest = [
    uint16(extra.length),
    uint16(0),
    uint16(0),
    uint16(0),
    uint32(attributes(file.header)),
    uint32(hasZip64Offset ? 0xffffffff : offset),
  ];
  return Buffer.concat([uint32(0x02014b50), madeBy, uint16(version), commonFields(file, name, true), ...rest, name, extra]);
}

/** Git tracks only the executable bit. */
function attributes({ type, mode }: TarHeader): number {
  if (type === "directory") return ((0o040755 << 16) | 0x10) >>> 0;
  if (type === "link") return (0o120777 << 16) >>> 0;
  return ((mode & 0o100 ? 0o100755 : 0o100644) << 16) >>> 0;
}

function endOfDirectory(count: number, sizeBytes: number, offset: number, comment: ByteString): Buffer {
  const isZip64 = count >= zip64MinCount || offset + sizeBytes >= zip64MinBytes;
  const counts = uint16(isZip64 ? 0xffff : count);
  const sizeAndOffset = isZip64 ? [uint32(0xffffffff), uint32(0xffffffff)] : [uint32(sizeBytes), uint32(offset)];
  const text = Buffer.from(comment, "latin1");
  const end = Buffer.concat([uint32(0x06054b50), uint32(0), counts, counts, ...sizeAndOffset, uint16(text.length), text]);
  if (!isZip64) return end;
  const zip64Fields = [uint16(45), uint16(45), uint32(0), uint32(0), uint64(count), uint64(count), uint64(sizeBytes), uint64(offset)];
  const locator = [uint32(0x07064b50), uint32(0), uint64(offset + sizeBytes), uint32(1)];
  return Buffer.concat([uint32(0x06064b50), uint64(44), ...zip64Fields, ...locator, end]);
}

function timeExtra({ modifiedSeconds }: TarHeader): Buffer {
  return Buffer.concat([Buffer.from("UT"), uint16(5), Buffer.from([1]), uint32(modifiedSeconds >>> 0)]);
}

function zip64Extra(values: readonly number[]): Buffer {
  return Buffer.concat([uint16(1), uint16(values.length * 8), ...values.map(uint64)]);
}

/** MS-DOS time in UTC, with two-second resolution. Readers prefer the extra field. */
function dosTime(seconds: number): number {
  const date = new Date(Math.max(seconds, 315_532_800) * 1000);
  const day = ((date.getUTCFullYear() - 1980) << 9) | ((date.getUTCMonth() + 1) << 5) | date.getUTCDate();
  return ((day << 16) | (date.getUTCHours() << 11) | (date.getUTCMinutes() << 5) | (date.getUTCSeconds() >> 1)) >>> 0;
}

function uint16(value: number): Buffer {
  const bytes = Buffer.alloc(2);
  bytes.writeUInt16LE(value);
  return bytes;
}

function uint32(value: number): Buffer {
  const bytes = Buffer.alloc(4);
  bytes.writeUInt32LE(value);
  return bytes;
}

function uint64(value: number): Buffer {
  const bytes = Buffer.alloc(8);
  bytes.writeBigUInt64LE(BigInt(value));
  return bytes;
}
