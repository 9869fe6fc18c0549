import type { ByteString } from "../../base/index.ts";

/** A private key. Signatures are ASCII-armored. */
export interface SigningKey {
  /** As a line of `authorized_keys`, or ASCII-armored for OpenPGP. */
  readonly publicKey: ByteString;
  /** Errors: `internal`, `limit_exceeded`, `deadline_exceeded`. */
  sign(text: Uint8Array, signal: AbortSignal): Promise<ByteString>;
  /** Whether this key made `signature` for `text`. Errors: those of `sign`. */
  hasSigned(text: Uint8Array, signature: ByteString, signal: AbortSignal): Promise<boolean>;
}

/** Whether a signature contains one of `ids`. This proves nothing, but it avoids a process for the signatures of other keys. */
export function namesKey(signature: ByteString, ids: readonly Uint8Array[]): boolean {
  const lines = signature.split("\n").filter((line) => /^[A-Za-z0-9+/]+=*\s*$/.test(line));
  const bytes = Buffer.from(lines.join(""), "base64");
  return ids.some((id) => bytes.indexOf(id) !== -1);
}
