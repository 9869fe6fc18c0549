import type { ObjectFormat } from "../../refs/index.ts";
import type { ByteStream } from "../byte-stream.ts";
import { type ChangedFile, inParts, readChangedFile } from "./changed-file.ts";
import { type CountedFile, countedFiles } from "./counted-files.ts";
import { type ComparableVersion, type DifferenceOptions, patchFlags, readDiffTree, type TreePair } from "./diff-tree.ts";
import { DifferenceBudget, type DifferenceLimits, type Verdict } from "./difference-limits.ts";
import { patchHeader } from "./patch-header.ts";
import { emptyPatch, type Patch, PatchReader } from "./patch-reader.ts";

/** The differences of one file. */
export interface FileDifference extends Verdict {
  readonly file: ChangedFile;
  readonly patch: Patch;
}

type ListedFile = ChangedFile & Partial<CountedFile>;

const kept: Verdict = { isCollapsed: false, isTooLarge: false, isOverflow: false };

/**
 * Compares two trees, file by file. A file that became a link, or the reverse, comes as two: one deleted, one added. Files that differ only in
 * ignored white space come last, with the numbers of their changed lines and an empty patch. The first file past the limits has `isOverflow`, and
 * is the last one unless all paths are wanted. Errors: `git_failed`.
 */
export async function* fileDifferences(
  version: ComparableVersion,
  trees: TreePair,
  options: DifferenceOptions & { readonly limits?: DifferenceLimits },
  signal: AbortSignal,
): AsyncGenerator<FileDifference> {
  const { paths, ignoredSpace, limits = {} } = options;
  const command = { revisions: [trees.oldTree, trees.newTree], ...(paths?.length ? { paths } : {}) };
  const format = version.objectFormat;
  const most = limits.stopAt && !limits.allPaths ? limits.stopAt.files + 1 : Number.POSITIVE_INFINITY;
  const flags = ["--patch", "--full-index", "--find-renames=30%", ...patchFlags(options)];
  if (!ignoredSpace) {
    const read = async function* (stream: ByteStream) {
      const files = await readFiles(stream, format, most);
      yield* withPatches(files, stream, limits);
    };
    yield* readDiffTree(version, { ...command, flags: ["-z", "--raw", ...flags] }, read, signal);
    return;
  }
  // Newer versions of git do not name the files that differ only in white space, unless they are asked without that option.
  const counted = await countedFiles(version, trees, { most: Number.POSITIVE_INFINITY, paths: paths ?? [] }, signal);
  const files = counted.files.flatMap((file) => inParts(file, format));
  yield* readDiffTree(version, { ...command, flags }, (stream) => withPatches(files, stream, limits), signal);
}

/** Reads at most `most` files, and skips the others. */
async function readFiles(stream: ByteStream, format: ObjectFormat, most: number): Promise<readonly ChangedFile[]> {
  const files: ChangedFile[] = [];
  for (let file = await readChangedFile(stream); file; file = await readChangedFile(stream)) {
    if (files.length < most) files.push(...inParts(file, format));
  }
  // An empty line comes before the patches.
  if (await stream.has(1)) stream.at++;
  return files;
}

/** Gives each file its patch. Git writes patches in the order of `files` and leaves out those that would be empty. */
async function* withPatches(files: readonly ListedFile[], stream: ByteStream, limits: DifferenceLimits): AsyncGenerator<FileDifference> {
  const patches = new PatchReader(stream);
  const budget = new DifferenceBudget(limits);
  const unchanged: ListedFile[] = [];
  for (const file of files) {
    if ((await patches.header()) !== patchHeader(file)) {
      unchanged.push(file);
      continue;
    }
    const patch = await patches.read(budget.patchBytes(file.path));
    const verdict = budget.add(patch, file.path);
    const isKept = !verdict.isCollapsed && !verdict.isTooLarge && !verdict.isOverflow;
    yield { file, patch: isKept ? patch : { ...patch, content: emptyPatch.content }, ...verdict };
    if (verdict.isOverflow && !limits.allPaths) return;
  }
  for (const file of unchanged) {
    const { linesAdded = 0, linesRemoved = 0 } = file;
    yield { file, patch: { ...emptyPatch, linesAdded, linesRemoved }, ...kept };
  }
}
