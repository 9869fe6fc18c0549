import { CodedError } from "../../../base/index.ts";
import { mapAhead } from "../../../operations/read/index.ts";
import type { LFSPointer } from "../../../proto/gen/gitaly/LFSPointer.ts";
import type { RepositoryVersion } from "../../../repository/index.ts";
import { chunkedAsync } from "../chunked.ts";
import { take } from "./blob-items.ts";
import { maxLfsPointerBytes, parseLfsPointer } from "./gitaly-lfs-pointer.ts";

const messageBytes = 400;

/**
 * The LFS pointers among `blobs`, in groups that fit into a message; at most `limit` unless that is 0. Errors: `not_found` for a missing
 * object.
 */
export function lfsPointers(
  version: RepositoryVersion,
  blobs: AsyncIterable<{ readonly oid: string }> | Iterable<{ readonly oid: string }>,
  limit: number,
  signal: AbortSignal,
): AsyncGenerator<LFSPointer[]> {
  const read = mapAhead(blobs, async ({ oid: name }): Promise<LFSPointer | undefined> => {
    const info = await version.describeObject(name, {}, signal);
    if (!info) throw new CodedError("not_found", "object not found", { oid: name });
    if (info.type !== "blob" || info.sizeBytes > maxLfsPointerBytes) return undefined;
    const blob = await version.readObject(info.oid, {}, signal);
    const pointer = blob && parseLfsPointer(blob.content);
    if (!pointer) return undefined;
    const { fileOid, fileBytes } = pointer;
    return { oid: info.oid, size: String(info.sizeBytes), data: blob.content, fileOid: Buffer.from(fileOid), fileSize: fileBytes };
  });
  const pointers = (async function* () {
    for await (const pointer of read) if (pointer) yield pointer;
  })();
  return chunkedAsync(take(pointers, limit), () => messageBytes);
}
