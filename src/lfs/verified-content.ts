import { createHash } from "node:crypto";
import { CodedError } from "../base/index.ts";

/**
 * Streams the whole content of an LFS object. Withholds the last chunk until the digest matches, so that a damaged object never arrives
 * complete.
 */
export async function* verifiedContent(body: AsyncIterable<Uint8Array>, oid: string, sizeBytes: number): AsyncGenerator<Uint8Array> {
  const hash = createHash("sha256");
  let received = 0;
  for await (const chunk of body) {
    hash.update(chunk);
    received += chunk.length;
    if (received === sizeBytes && hash.copy().digest("hex") !== oid) throw damagedObject(oid);
    yield chunk;
  }
}

/** The error for an LFS object whose stored content does not match its id. */
export function damagedObject(oid: string): CodedError {
  return new CodedError(
    "corrupt",
    "the server's copy of this LFS object is damaged; an operator must replace it, see gitaly repo fsck --content",
    { oid },
  );
}
