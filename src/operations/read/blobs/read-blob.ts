import type { ByteString } from "../../../base/index.ts";
import type { ObjectInfo } from "../../../git/index.ts";
import type { RepositoryVersion } from "../../../repository/index.ts";
import { type Chunks, readAll } from "../byte-stream.ts";

/** Blobs up to this size are read eagerly, so that many reads can be in flight. */
const maxPrefetchBytes = 128 * 1024;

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

/** An object of any size, with the requested content if it is a blob. */
export interface OpenObject extends ObjectInfo {
  /** To be read once. */
  readonly chunks: Chunks;
}

/**
 * Looks up an object and, for a blob, prepares to read its first `limitBytes`; all of it if that is negative. Undefined if the revision
 * does not resolve. Errors: those of `RepositoryVersion.readObject`.
 */
export async function openObject(
  version: Pick<RepositoryVersion, "readObject" | "describeObject" | "output">,
  revision: ByteString,
  limitBytes: number,
  signal: AbortSignal,
): Promise<OpenObject | undefined> {
  const info = await version.describeObject(revision, {}, signal);
  if (!info) return undefined;
  const wantedBytes = limitBytes < 0 ? info.sizeBytes : Math.min(limitBytes, info.sizeBytes);
  if (info.type !== "blob" || wantedBytes === 0) return { ...info, chunks: [] };
  if (info.sizeBytes > maxPrefetchBytes) return { ...info, chunks: readBlob(version, info, wantedBytes, signal) };
  const blob = await version.readObject(info.oid, {}, signal);
  return blob && { ...info, chunks: [blob.content.subarray(0, wantedBytes)] };
}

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
