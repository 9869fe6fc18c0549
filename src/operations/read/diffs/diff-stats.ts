import { type ByteString, CodedError } from "../../../base/index.ts";
import type { RepositoryVersion } from "../../../repository/index.ts";
import type { ByteStream } from "../byte-stream.ts";
import { type DiffOptions, patchFlags, readDiffTree, type TreePair } from "./diff-tree.ts";

/** How many lines of a file changed. */
export interface FileStats {
  readonly path: ByteString;
  /** Undefined unless the file was renamed. */
  readonly oldPath: ByteString | undefined;
  readonly linesAdded: number;
  readonly linesRemoved: number;
  /** Git counts no lines of binary files. */
  readonly isBinary: boolean;
}

/** Counts the changed lines of each file that differs between two trees. Errors: `git_failed`. */
export function fileDiffStats(
  version: Pick<RepositoryVersion, "output">,
  { oldTree, newTree, ignoredSpace }: TreePair & Pick<DiffOptions, "ignoredSpace">,
  signal: AbortSignal,
): AsyncGenerator<FileStats> {
  const command = { flags: ["-z", "--numstat", "--find-renames=50%", ...patchFlags({ ignoredSpace })], revisions: [oldTree, newTree] };
  const read = async function* (stream: ByteStream) {
    for (let file = await readStats(stream); file; file = await readStats(stream)) yield file;
  };
  return readDiffTree(version, command, read, signal);
}

/** Reads the next record of `diff-tree --numstat -z`. Undefined after the last one. */
export async function readStats(stream: ByteStream): Promise<FileStats | undefined> {
  const record = await stream.until(0);
  if (record === undefined) return undefined;
  const match = /^(-|\d+)\t(-|\d+)\t(.*)$/s.exec(record);
  if (!match) throw new CodedError("internal", "git counted changed lines in an unknown way", { record });
  const [, added = "", removed = "", path = ""] = match;
  const counts = { linesAdded: Number(added) || 0, linesRemoved: Number(removed) || 0, isBinary: added === "-" };
  // A renamed file has its two paths in records of their own.
  const oldPath = path === "" ? await stream.until(0) : undefined;
  return { ...counts, oldPath, path: oldPath === undefined ? path : ((await stream.until(0)) ?? "") };
}
