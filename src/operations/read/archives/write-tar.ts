import type { ByteString } from "../../../base/index.ts";
import type { Chunks } from "../byte-stream.ts";
import { padded } from "./tar-reader.ts";

const nameBytes = 100;
const maxOctalSize = 0o77777777777;

/** An entry of any path length. It is a symbolic link if it has a `linkTarget`, and a directory if its path ends with a slash. */
interface PaxEntry {
  readonly path: ByteString;
  readonly sizeBytes: number;
  readonly modifiedSeconds: number;
  readonly mode: number;
  readonly linkTarget: ByteString | undefined;
}

const recordBytes = 10_240;

/** A tar entry. `blocks` is its header, preceded by any extended headers. */
export interface TarEntry {
  readonly blocks: Buffer;
  readonly sizeBytes: number;
  readonly content: Chunks;
}

/** Writes a tar archive. */
export async function* writeTar(files: AsyncIterable<TarEntry> | Iterable<TarEntry>): AsyncGenerator<Uint8Array> {
  let total = 0;
  for await (const { blocks, sizeBytes, content } of files) {
    yield blocks;
    for await (const chunk of content) yield chunk;
    if (padded(sizeBytes) > sizeBytes) yield Buffer.alloc(padded(sizeBytes) - sizeBytes);
    total += blocks.length + padded(sizeBytes);
  }
  // Two zero blocks end the archive, and the last record is padded to full size.
  yield Buffer.alloc(Math.ceil((total + 1024) / recordBytes) * recordBytes - total);
}

/** Changes the size in a header, which is the last of `blocks`. */
export function withSize(blocks: Buffer, sizeBytes: number): Buffer {
  const changed = Buffer.from(blocks);
  setSize(changed.subarray(-512), sizeBytes);
  return changed;
}

/** The header of a file, or of a directory if `path` ends with a slash. The path has at most 100 bytes. */
export function tarHeader(path: ByteString, sizeBytes: number, modifiedSeconds: number): Buffer {
  const isDirectory = path.endsWith("/");
  const header = Buffer.alloc(512);
  header.write(path, 0, "latin1");
  header.write(isDirectory ? "0000755\0" : "0000644\0", 100, "latin1");
  header.write("0000000\x000000000\0", 108, "latin1");
  header.write(`${Math.floor(modifiedSeconds).toString(8).padStart(11, "0")}\0`, 136, "latin1");
  header.write(isDirectory ? "5" : "0", 156, "latin1");
  header.write("ustar\x0000", 257, "latin1");
  setSize(header, sizeBytes);
  return header;
}

/** Sets the size in a header and updates its checksum. */
function setSize(header: Buffer, sizeBytes: number): void {
  if (sizeBytes <= maxOctalSize) header.write(`${sizeBytes.toString(8).padStart(11, "0")}\0`, 124, "latin1");
  else {
    // Larger sizes use base-256 encoding, marked by the high bit.
    header.fill(0, 124, 136);
    header[124] = 0x80;
    header.writeBigUInt64BE(BigInt(sizeBytes), 128);
  }
  header.fill(" ", 148, 156);
  const sum = header.reduce((total, byte) => total + byte, 0);
  header.write(`${sum.toString(8).padStart(7, "0")}\0`, 148, "latin1");
}

/** The header of an entry, after an extended header if a name is too long for it. */
export function paxHeader({ path, sizeBytes, modifiedSeconds, mode, linkTarget }: PaxEntry): Buffer {
  const header = tarHeader(path.slice(-nameBytes), sizeBytes, modifiedSeconds);
  header.write(`${mode.toString(8).padStart(7, "0")}\0`, 100, "latin1");
  if (linkTarget !== undefined) header.write(`2${linkTarget.slice(0, nameBytes)}`, 156, "latin1");
  setSize(header, sizeBytes);
  const long = Object.entries({ path, linkpath: linkTarget ?? "" }).filter(([, value]) => value.length > nameBytes);
  if (long.length === 0) return header;
  const records = Buffer.from(long.map(([key, value]) => paxRecord(` ${key}=${value}\n`)).join(""), "latin1");
  const extended = tarHeader("PaxHeader", records.length, modifiedSeconds);
  extended.write("x", 156, "latin1");
  setSize(extended, records.length);
  return Buffer.concat([extended, records, Buffer.alloc(padded(records.length) - records.length), header]);
}

/** A record begins with its own length, which includes the digits of that number. */
function paxRecord(rest: ByteString): ByteString {
  const digits = String(rest.length + String(rest.length).length).length;
  return `${rest.length + digits}${rest}`;
}
