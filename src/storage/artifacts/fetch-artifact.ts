import { constants, type FileHandle, open, unlink } from "node:fs/promises";
import { CodedError, errnoOf, Mutex, neverAborted } from "../../base/index.ts";
import type { Artifact } from "../records/generation.ts";
import { Download, type DownloadDeps, type DownloadSink } from "./download.ts";

export interface FetchOptions {
  /**
   * The file may exist, with a prefix of the artifact, and only the rest is downloaded. After a failure it stays, as a prefix again.
   * A wrong prefix costs a second download. Default false.
   */
  readonly resumable?: boolean;
}

/**
 * Streams an artifact into a new file and checks its length and digest. The file is not fsynced, and is removed on any failure.
 * Errors: `artifact_missing`, `corrupt`, `store_unavailable`, `limit_exceeded`.
 */
export async function fetchArtifactFile(
  deps: DownloadDeps,
  poolId: string,
  artifact: Artifact,
  file: string,
  signal: AbortSignal,
  { resumable = false }: FetchOptions = {},
): Promise<void> {
  const handle = await open(file, resumable ? constants.O_RDWR | constants.O_CREAT : "wx+", 0o600).catch((error: unknown) => {
    throw localFailure(error);
  });
  let download: Download | undefined;
  try {
    download = new Download({ poolId, artifact }, fileSink(handle), resumable ? await prefixLength(handle, artifact) : 0, deps);
    await download.run(signal);
  } catch (error) {
    await (resumable && download ? handle.truncate(download.prefixBytes) : unlink(file)).catch(() => {});
    throw CodedError.is(error) || signal.aborted ? error : localFailure(error);
  } finally {
    await handle.close();
  }
}

/** Empties a file that is too long to be a prefix. */
async function prefixLength(handle: FileHandle, artifact: Artifact): Promise<number> {
  const { size } = await handle.stat();
  if (size <= artifact.sizeBytes) return size;
  await handle.truncate(0);
  return 0;
}

function fileSink(handle: FileHandle): DownloadSink {
  // The kernel serializes writes to one file anyway, and waiting ones would occupy the whole thread pool.
  const writing = new Mutex();
  let buffer = Buffer.alloc(0);
  return {
    write: (chunks, offset) => writing.run(() => writeAll(handle, chunks, offset), neverAborted),
    async read(offset, length) {
      if (buffer.length < length) buffer = Buffer.allocUnsafe(length);
      const { bytesRead } = await handle.read(buffer, 0, length, offset);
      return buffer.subarray(0, bytesRead);
    },
  };
}

async function writeAll(handle: FileHandle, chunks: readonly Uint8Array[], offset: number): Promise<void> {
  const { bytesWritten } = await handle.writev(chunks, offset);
  const length = chunks.reduce((sum, chunk) => sum + chunk.length, 0);
  // After a short write, the next one reports the cause.
  if (bytesWritten < length) await writeAll(handle, [Buffer.concat(chunks).subarray(bytesWritten)], offset + bytesWritten);
}

function localFailure(error: unknown): CodedError {
  const errno = errnoOf(error);
  const full = errno === "ENOSPC" || errno === "EDQUOT";
  return new CodedError(full ? "limit_exceeded" : "internal", full ? "the local disk is full" : "an artifact cannot be written to disk", {
    errno,
  });
}
