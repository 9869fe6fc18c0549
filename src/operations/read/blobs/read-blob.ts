import type { RepositoryVersion } from "../../../repository/index.ts";

/** Larger blobs are streamed from a dedicated git process. */
export const maxBufferedBlobBytes = 1024 * 1024;

/**
 * Yields the first `limitBytes` of the blob `oid`, which has `sizeBytes`. Errors: those of `RepositoryVersion.readObject`, `git_failed` if there is
 * no such blob.
 */
export async function* readBlob(
  version: Pick<RepositoryVersion, "readObject" | "output">,
  { oid, sizeBytes }: { readonly oid: string; readonly sizeBytes: number },
  limitBytes: number,
  signal: AbortSignal,
): AsyncGenerator<Uint8Array> {
  if (limitBytes <= 0 || sizeBytes === 0) return;
  if (sizeBytes <= maxBufferedBlobBytes) {
    const blob = await version.readObject(oid, {}, signal);
    if (blob) yield blob.content.subarray(0, limitBytes);
    return;
  }
  let remainingBytes = limitBytes;
  for await (const chunk of version.output({ command: "cat-file", flags: ["blob"], revisions: [oid] }, signal)) {
    yield chunk.subarray(0, remainingBytes);
    remainingBytes -= chunk.length;
    if (remainingBytes <= 0) return;
  }
}
