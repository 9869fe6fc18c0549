import type { ChangedFile } from "../../../operations/read/index.ts";

/** The approximate encoded size of a changed file. */
export function fileBytes({ path, oldPath, oid, oldOid }: ChangedFile): number {
  return path.length + oldPath.length + oid.length + oldOid.length + 40;
}
