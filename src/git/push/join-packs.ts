import { createHash } from "node:crypto";
import type { ObjectFormat } from "../../refs/index.ts";

const headerBytes = 12;
const packVersion = 2;

/** A pack that its client has sent completely. */
export interface WholePack {
  readonly objectCount: number;
  /** The objects, as they follow each other in the pack. */
  readonly entries: Uint8Array;
}

/** Parses a pack. Undefined if its header or its checksum is wrong. */
export function parseWholePack(pack: Buffer, format: ObjectFormat): WholePack | undefined {
  const checksumBytes = format === "sha1" ? 20 : 32;
  const end = pack.length - checksumBytes;
  if (end < headerBytes || pack.toString("latin1", 0, 4) !== "PACK" || pack.readUInt32BE(4) !== packVersion) return undefined;
  const objectCount = pack.readUInt32BE(8);
  if (objectCount === 0 && end > headerBytes) return undefined;
  if (!createHash(format).update(pack.subarray(0, end)).digest().equals(pack.subarray(end))) return undefined;
  return { objectCount, entries: pack.subarray(headerBytes, end) };
}

/**
 * Concatenates packs. A delta names its base by id or relative offset, so the entries can be copied unchanged. An object that is in two of
 * the packs is duplicated.
 */
export function joinPacks(packs: readonly WholePack[], format: ObjectFormat): Uint8Array {
  const header = Buffer.alloc(headerBytes);
  header.write("PACK", "latin1");
  header.writeUInt32BE(packVersion, 4);
  header.writeUInt32BE(
    packs.reduce((sum, { objectCount }) => sum + objectCount, 0),
    8,
  );
  const parts = [header, ...packs.map(({ entries }) => entries)];
  const hash = createHash(format);
  for (const part of parts) hash.update(part);
  return Buffer.concat([...parts, hash.digest()]);
}
