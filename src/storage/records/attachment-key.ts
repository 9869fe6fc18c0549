import { attachmentsPrefix, type PoolIncarnation } from "../lfs/lfs-keys.ts";

/**
 * The key of a document that belongs to one incarnation of a repository, such as its custom hooks. It is stored beside the incarnation's
 * LFS objects, so the collectors of all versions retain and delete it with them.
 */
export function attachmentKey(incarnation: PoolIncarnation, kind: string): string {
  return attachmentsPrefix(incarnation) + kind;
}
