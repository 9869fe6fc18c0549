import { CodedError } from "../../../base/index.ts";
import { mapAhead } from "../../../operations/read/index.ts";
import type { LFSPointer } from "../../../proto/gen/gitaly/LFSPointer.ts";
import type { RepositoryVersion } from "../../../repository/index.ts";
import { chunkedAsync } from "../chunked.ts";
import { take } from "./blob-items.ts";

/** A parsed Git LFS pointer. */
interface LfsPointer {
  /** The SHA-256 of the LFS object. */
  readonly fileOid: string;
  readonly fileBytes: string;
}

/** Gitaly takes no larger blob for a pointer. */
export const maxLfsPointerBytes = 200;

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

/** Parses an LFS pointer by the rule of Gitaly's blob RPCs, which differs from git-lfs's. Undefined if `content` is not one. */
function parseLfsPointer(content: Uint8Array): LfsPointer | undefined {
  if (content.length > maxLfsPointerBytes) return undefined;
  const text = Buffer.from(content).toString("latin1");
  if (!text.startsWith("version https://git-lfs.github.com/spec")) return undefined;
  const fileOid = /^oid sha256:([0-9a-f]{64})$/m.exec(text)?.[1];
  const fileBytes = /^size ([0-9]{1,18})$/m.exec(text)?.[1];
  return fileOid === undefined || fileBytes === undefined ? undefined : { fileOid, fileBytes };
}
