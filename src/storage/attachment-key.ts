import { lifePrefix, type PoolLife } from "./large-files/large-file-keys.ts";

/**
 * The key of a document that belongs to one life of a repository, such as its custom hooks. It lies beside the life's LFS objects, so the
 * collectors of all versions keep it for as long as those, and delete it with them.
 */
export function attachmentKey(life: PoolLife, kind: string): string {
  return `${lifePrefix(life)}attachments/${kind}`;
}
