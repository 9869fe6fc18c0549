import { createHash } from "node:crypto";

/** The tag and length of the field `checksum`. A record of an earlier format begins with the tag of `format` instead. */
const header = Buffer.from([0xe2, 0x01, 32]);
const fieldBytes = header.length + 32;

/** Prepends the field `checksum`, the SHA-256 of all other fields, to an encoded record. */
export function withChecksum(fields: Uint8Array): Uint8Array {
  return Buffer.concat([header, sha256(fields), fields]);
}

/** Verifies the checksum of an encoded record without parsing it, so that the result does not depend on any field. */
export function verifyChecksum(record: Uint8Array): "valid" | "invalid" | "absent" {
  if (!header.equals(record.subarray(0, header.length))) return "absent";
  return sha256(record.subarray(fieldBytes)).equals(record.subarray(header.length, fieldBytes)) ? "valid" : "invalid";
}

function sha256(bytes: Uint8Array): Buffer {
  return createHash("sha256").update(bytes).digest();
}
