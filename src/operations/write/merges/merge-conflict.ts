import { type ByteString, CodedError } from "../../../base/index.ts";
import type { MergedTree } from "./merge-tree-output.ts";

/** A merge has conflicts. */
export class MergeConflict extends CodedError {
  /** The paths, each once. May be empty if directories were renamed. */
  readonly files: readonly ByteString[];

  constructor(files: Iterable<ByteString>) {
    const paths = [...new Set(files)];
    super("failed_precondition", "merge: there are conflicting files", { files: paths.slice(0, 10) });
    this.files = paths;
  }
}

/** The id of a tree without conflicts. Errors: `MergeConflict`. */
export function cleanTree({ tree, isClean, conflicts }: MergedTree): string {
  if (!isClean) throw new MergeConflict(conflicts.map(({ path }) => path));
  return tree;
}
