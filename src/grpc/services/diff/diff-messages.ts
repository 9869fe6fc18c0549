import type { ChangedFile, ChangeStatus, IgnoreWhitespace } from "../../../operations/read/index.ts";
import { splitBytes } from "../chunked.ts";

/** The approximate encoded size of a changed file. */
export function fileBytes({ path, oldPath, oid, oldOid }: ChangedFile): number {
  return path.length + oldPath.length + oid.length + oldOid.length + 40;
}

/** Which whitespace changes a request ignores. All requests' enums use the same names. The decoder keeps unknown numbers. */
export const ignoredSpaces: Readonly<Partial<Record<string | number, IgnoreWhitespace>>> = {
  WHITESPACE_CHANGES_IGNORE: "amount",
  WHITESPACE_CHANGES_IGNORE_ALL: "all",
};

/** Splits a patch into chunks, by default of 128 KiB. An empty patch yields one empty chunk. */
export function* splitPatch(patch: Uint8Array, maxBytes?: number): Generator<{ readonly data: Uint8Array; readonly isLast: boolean }> {
  if (patch.length === 0) yield { data: patch, isLast: true };
  let end = 0;
  for (const data of splitBytes(patch, maxBytes)) {
    end += data.length;
    yield { data, isLast: end === patch.length };
  }
}

/** Maps git's status letters to the enum of `gitaly.ChangedPaths`. */
export const statusNames = {
  A: "ADDED",
  M: "MODIFIED",
  D: "DELETED",
  T: "TYPE_CHANGE",
  C: "COPIED",
  R: "RENAMED",
} as const satisfies Readonly<Record<ChangeStatus, string>>;
