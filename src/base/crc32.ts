import * as zlib from "node:zlib";

const table = Uint32Array.from({ length: 256 }, (_, index) => {
  let value = index;
  for (let bit = 0; bit < 8; bit++) value = value & 1 ? (value >>> 1) ^ 0xedb88320 : value >>> 1;
  return value;
});

/** Up to this length the table is faster than `zlib.crc32`, which some versions of Node 20 lack. */
const shortBytes = 64;
const platformCrc32 = "crc32" in zlib ? zlib.crc32 : undefined;

/** CRC-32 (IEEE) of `bytes`. Pass the CRC of the preceding data as `initial` to continue it. */
export function crc32(bytes: Uint8Array, initial = 0): number {
  if (platformCrc32 && bytes.length > shortBytes) return platformCrc32(bytes, initial);
  let crc = ~initial;
  for (let i = 0; i < bytes.length; i++) crc = (crc >>> 8) ^ (table[(crc ^ (bytes[i] as number)) & 0xff] as number);
  return (crc ^ 0xffffffff) >>> 0;
}
