import type { ByteString } from "../../../base/index.ts";
import type { ObjectInfo } from "../../../git/index.ts";
import type { RepositoryVersion } from "../../../repository/index.ts";
import { readBlob } from "./read-blob.ts";

/** An object of any size, with the requested content if it is a blob. */
export interface OpenObject extends ObjectInfo {
  /** To be read once. */
  readonly chunks: AsyncIterable<Uint8Array> | Iterable<Uint8Array>;
}

/** Blobs up to this size are read eagerly, so that many reads can be in flight. */
const maxPrefetchBytes = 128 * 1024;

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
