import { type ByteString, decodeLfsPointer, type LfsObjectId } from "../../../base/index.ts";
import type { SourceObjects } from "./source-objects.ts";

/** An LFS pointer in the history of a source. */
export interface SourcePointer extends LfsObjectId {
  readonly blobOid: string;
  /** The path at which it was first seen. */
  readonly path: ByteString;
}

/** The LFS pointers reachable from `wants` but not from `haves`, one for each LFS object. Errors: `git_failed` if the source is damaged. */
export async function findPointers(
  objects: SourceObjects,
  wants: readonly string[],
  haves: Iterable<string>,
  signal: AbortSignal,
): Promise<readonly SourcePointer[]> {
  const pointers = new Map<string, SourcePointer>();
  for await (const { oid: blobOid, path, content } of objects.smallBlobs(wants, haves, signal)) {
    const object = decodeLfsPointer(content);
    // Git-lfs never transfers an empty object.
    if (object && object.size > 0 && !pointers.has(object.oid)) pointers.set(object.oid, { ...object, blobOid, path });
  }
  return [...pointers.values()];
}
