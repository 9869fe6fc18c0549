import { inflateRawSync } from "node:zlib";
import { crc32 } from "../../../src/base/index.ts";

export interface ZippedFile {
  readonly path: string;
  /** Undefined if the archive names none. */
  readonly mode: number | undefined;
  /** The content, one character for each byte: tests compare that quickly. */
  readonly content: string;
  /** Seconds since 1970. */
  readonly modified: number;
}

/** Reads a zip archive through its directory, as programs do, and checks the sums. */
export function readZip(zip: Buffer): { readonly files: readonly ZippedFile[]; readonly comment: string } {
  const end = zip.lastIndexOf(Buffer.from("PK\x05\x06", "latin1"));
  const files: ZippedFile[] = [];
  let at = zip.readUInt32LE(end + 16);
  for (let count = zip.readUInt16LE(end + 10); count > 0; count--) {
    if (zip.readUInt32LE(at) !== 0x02014b50) throw new Error(`no entry at ${at}`);
    const [nameLength, extraLength, commentLength] = [28, 30, 32].map((field) => zip.readUInt16LE(at + field)) as [number, number, number];
    const path = zip.toString("latin1", at + 46, at + 46 + nameLength);
    const extra = zip.subarray(at + 46 + nameLength, at + 46 + nameLength + extraLength);
    const packedBytes = zip.readUInt32LE(at + 20);
    const local = zip.readUInt32LE(at + 42);
    const start = local + 30 + zip.readUInt16LE(local + 26) + zip.readUInt16LE(local + 28);
    const packed = zip.subarray(start, start + packedBytes);
    const content = zip.readUInt16LE(at + 10) === 8 ? inflateRawSync(packed) : packed;
    if (crc32(content) !== zip.readUInt32LE(at + 16) || content.length !== zip.readUInt32LE(at + 24)) throw new Error(`${path} is damaged`);
    const isUnix = zip[at + 5] === 3;
    files.push({
      path,
      content: content.toString("latin1"),
      modified: extra.readUInt32LE(5),
      mode: isUnix ? zip.readUInt16LE(at + 40) : undefined,
    });
    at += 46 + nameLength + extraLength + commentLength;
  }
  return { files, comment: zip.toString("latin1", end + 22) };
}
