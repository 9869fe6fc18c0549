import { type ByteString, mapInSlices } from "../../../base/index.ts";
import { oidLength } from "../../../refs/index.ts";
import type { ByteStream } from "../byte-stream.ts";
import { type ChangedFile, type ChangeStatus, readChange } from "./changed-file.ts";
import { type ComparableVersion, readDiffTree, type TreePair } from "./diff-tree.ts";

/** A comparison of two trees, or of a commit with the given parents. Default: with its own. */
export type Comparison = TreePair | { readonly commit: string; readonly parents: readonly string[] };

interface ChangedFilesOptions {
  /** The similarity, in percent, from which a deleted and an added file are a rename. Default: no rename detection. */
  readonly renamedFrom?: 30 | 50 | undefined;
  /** Default: every status. */
  readonly statuses?: readonly ChangeStatus[];
  /**
   * A combined diff: a merge lists only the files that differ from all its parents. Default: it is compared with each parent separately.
   */
  readonly onlyFromAllParents?: boolean;
  /** Pathspecs. Default: everything. */
  readonly paths?: readonly ByteString[];
}

/** A changed file, with the commit that changed it. */
export interface FileOfComparison extends ChangedFile {
  /** Undefined if `comparisons` has trees. */
  readonly commit: string | undefined;
}

/** Lists the files that changed in `comparisons`, one after the other, without their content. Errors: `git_failed`. */
export async function* changedFiles(
  version: ComparableVersion,
  comparisons: readonly Comparison[],
  { renamedFrom, statuses, onlyFromAllParents, paths = [] }: ChangedFilesOptions,
  signal: AbortSignal,
): AsyncGenerator<FileOfComparison> {
  if (comparisons.length === 0) return;
  const flags = ["-z", "--stdin", "--raw", "--root", onlyFromAllParents ? "-c" : "-m"];
  flags.push(renamedFrom === undefined ? "--no-renames" : `--find-renames=${renamedFrom}%`);
  if (statuses?.length) flags.push(`--diff-filter=${statuses.join("")}`);
  const withCommits = comparisons.every((comparison) => "commit" in comparison);
  const input = await mapInSlices(
    comparisons,
    (one) => `${("commit" in one ? [one.commit, ...one.parents] : [one.oldTree, one.newTree]).join(" ")}\n`,
  );
  const idLength = oidLength(version.objectFormat);
  const read = async function* (stream: ByteStream): AsyncGenerator<FileOfComparison> {
    let commit: string | undefined;
    // A comparison begins with a line: the id of a commit and NUL, or the ids of two trees and a newline.
    while (await stream.has(idLength + 1)) {
      const files = await readChange(stream);
      if (files) for (const file of files) yield { ...file, commit: withCommits ? commit : undefined };
      else commit = await stream.until(stream.chunk[stream.at + idLength] === 0 ? 0 : 0x0a);
    }
  };
  yield* readDiffTree(version, { flags, input: input.join(""), ...(paths.length > 0 ? { paths } : {}) }, read, signal);
}
