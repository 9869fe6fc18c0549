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
  { from, to }: { readonly from: number; readonly to: number },
  signal: AbortSignal,
): Promise<Uint8Array | AsyncIterable<Uint8Array>> {
  const chunks = skipBytes(readBlob(version, blob, to, signal), from);
  return blob.sizeBytes <= maxBufferedBlobBytes ? await readAll(chunks) : chunks;
}

async function* skipBytes(chunks: AsyncIterable<Uint8Array>, from: number): AsyncGenerator<Uint8Array> {
  let at = 0;
  for await (const chunk of chunks) {
    if (at + chunk.length > from) yield chunk.subarray(Math.max(0, from - at));
    at += chunk.length;
  }
}
