import { createHash } from "node:crypto";

/** SHA-256 in hex, as the names of artifacts contain it. */
export function digestOfBytes(bytes: Uint8Array): string {
  return createHash("sha256").update(bytes).digest("hex");
}
