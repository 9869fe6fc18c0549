import type { RepositoryVersion } from "../../../repository/index.ts";
import { readAll } from "../read-all.ts";
import { maxBufferedBlobBytes, readBlob } from "./read-blob.ts";

/**
 * Reads a blob's bytes from `from` (inclusive) to `to` (exclusive). Small blobs are buffered, large ones streamed. Errors: those of
 * `readBlob`.
 */
export async function readBlobRange(
  version: Pick<RepositoryVersion, "readObject" | "output">,
  blob: { readonly oid: string; readonly sizeBytes: number },
  range: { readonly from: number; readonly to: number },
  signal: AbortSignal,
): Promise<Uint8Array | AsyncIterable<Uint8Array>> {
  const chunks = streamBlobRange(version, blob, range, signal);
  return blob.sizeBytes <= maxBufferedBlobBytes ? await readAll(chunks) : chunks;
}

/** The same as a stream, whatever the size. */
export async function* streamBlobRange(
  version: Pick<RepositoryVersion, "readObject" | "output">,
  blob: { readonly oid: string; readonly sizeBytes: number },
  { from, to }: { readonly from: number; readonly to: number },
  signal: AbortSignal,
): AsyncGenerator<Uint8Array> {
  let at = 0;
  for await (const chunk of readBlob(version, blob, to, signal)) {
    if (at + chunk.length > from) yield chunk.subarray(Math.max(0, from - at));
    at += chunk.length;
  }
}
