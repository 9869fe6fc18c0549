import { allOrAbort, CodedError } from "../../base/index.ts";
import type { FilePart, MultipartUpload } from "../common/store-driver.ts";

/** Larger files use a multipart upload. */
export const singlePutBytes = 64 * 1024 ** 2;
const minPartBytes = 16 * 1024 ** 2;
const maxParts = 10_000;
const maxObjectBytes = 5 * 1024 ** 4;
const partConcurrency = 4;
const maxUploads = 4;

/**
 * Splits a file into parts that S3 accepts: at most 10,000, of at least 16 MiB except for the last one. Errors: `limit_exceeded` above 5
 * TiB.
 */
export function partsOf(file: string, sizeBytes: number): FilePart[] {
  if (sizeBytes > maxObjectBytes) {
    throw new CodedError("limit_exceeded", "a file is larger than 5 TiB, the most that an S3 object can hold", { sizeBytes });
  }
  const partBytes = Math.max(minPartBytes, Math.ceil(sizeBytes / maxParts));
  return Array.from({ length: Math.ceil(sizeBytes / partBytes) }, (_, i) => {
    const from = i * partBytes;
    return { number: i + 1, file, from, sizeBytes: Math.min(partBytes, sizeBytes - from) };
  });
}

/** The requests of one multipart upload, each with retries. */
export interface PartRequests {
  begin(signal: AbortSignal): Promise<MultipartUpload>;
  send(upload: MultipartUpload, part: FilePart, signal: AbortSignal): Promise<string>;
  complete(upload: MultipartUpload, tags: readonly string[], signal: AbortSignal): Promise<void>;
  /** Removes the parts in the background. */
  abort(upload: MultipartUpload): void;
}

/**
 * Uploads a file in concurrent parts and assembles them into one object. Each part is streamed from the file. If the upload fails, it is
 * aborted, since its parts would stay in the store and be billed. It starts again if a concurrent write of the key has discarded them.
 */
export async function putMultipart(requests: PartRequests, file: string, sizeBytes: number, signal: AbortSignal): Promise<void> {
  const parts = partsOf(file, sizeBytes);
  for (let uploads = 1; ; uploads++) {
    try {
      return await uploadOnce(requests, parts, signal);
    } catch (error) {
      if (uploads === maxUploads || !CodedError.is(error) || error.fields["partsLost"] !== true) throw error;
    }
  }
}

async function uploadOnce(requests: PartRequests, parts: readonly FilePart[], signal: AbortSignal): Promise<void> {
  const upload = await requests.begin(signal);
  try {
    const tags: string[] = [];
    const remaining = parts.values();
    const sendNext = async (limited: AbortSignal) => {
      for (const part of remaining) {
        limited.throwIfAborted();
        tags[part.number - 1] = await requests.send(upload, part, limited);
      }
    };
    await allOrAbort(
      Array.from({ length: partConcurrency }, () => sendNext),
      signal,
    );
    await requests.complete(upload, tags, signal);
  } catch (error) {
    requests.abort(upload);
    throw error;
  }
}
