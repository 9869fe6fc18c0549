import type { ObjectFormat } from "../../../refs/index.ts";
import type { ByteStream } from "../byte-stream.ts";
import { type ChangedFile, readChangedFile, splitTypeChange } from "./changed-file.ts";
import { type CountedFile, countedFiles } from "./counted-files.ts";
import { DiffBudget, type DiffLimits, type LimitStatus } from "./diff-limits.ts";
import { type ComparableVersion, type DiffOptions, patchFlags, readDiffTree, type TreePair } from "./diff-tree.ts";
import { emptyPatch, type Patch, PatchReader, patchHeader } from "./patch-reader.ts";

/** The diff of one file. */
export interface FileDiff extends LimitStatus {
  readonly file: ChangedFile;
  readonly patch: Patch;
}

type ListedFile = ChangedFile & Partial<CountedFile>;

const withinLimits: LimitStatus = { isCollapsed: false, isTooLarge: false, isOverflow: false };

/**
 * Diffs two trees, file by file. A type change (file to symlink, or the reverse) is yielded as a deletion and an addition. Files that
 * differ only in ignored whitespace come last, with their line counts and an empty patch. The first file past the limits has `isOverflow`,
 * and is the last one unless `allPaths` is set. Errors: `git_failed`.
 */
export async function* fileDiffs(
  version: ComparableVersion,
  trees: TreePair,
  options: DiffOptions & { readonly limits?: DiffLimits },
  signal: AbortSignal,
): AsyncGenerator<FileDiff> {
  const { paths, ignoredSpace, limits = {} } = options;
  const command = { revisions: [trees.oldTree, trees.newTree], ...(paths?.length ? { paths } : {}) };
  const format = version.objectFormat;
  const maxFiles = limits.stopAt && !limits.allPaths ? limits.stopAt.files + 1 : Number.POSITIVE_INFINITY;
  const flags = ["--patch", "--full-index", "--find-renames=30%", ...patchFlags(options)];
  if (!ignoredSpace) {
    const read = async function* (stream: ByteStream) {
      const files = await readFiles(stream, format, maxFiles);
      yield* withPatches(files, stream, limits);
    };
    yield* readDiffTree(version, { ...command, flags: ["-z", "--raw", ...flags] }, read, signal);
    return;
  }
  // Newer versions of git omit files that differ only in whitespace, so list the files without that option.
  const counted = await countedFiles(version, trees, { most: Number.POSITIVE_INFINITY, paths: paths ?? [] }, signal);
  const files = counted.files.flatMap((file) => splitTypeChange(file, format));
  yield* readDiffTree(version, { ...command, flags }, (stream) => withPatches(files, stream, limits), signal);
}

/** Reads at most `maxFiles` files, and skips the others. */
async function readFiles(stream: ByteStream, format: ObjectFormat, maxFiles: number): Promise<readonly ChangedFile[]> {
  const files: ChangedFile[] = [];
  for (let file = await readChangedFile(stream); file; file = await readChangedFile(stream)) {
    if (files.length < maxFiles) files.push(...splitTypeChange(file, format));
  }
  // An empty line comes before the patches.
  if (await stream.has(1)) stream.at++;
  return files;
}

/** Gives each file its patch. Git writes patches in the order of `files` and leaves out those that would be empty. */
async function* withPatches(files: readonly ListedFile[], stream: ByteStream, limits: DiffLimits): AsyncGenerator<FileDiff> {
  const patches = new PatchReader(stream);
  const budget = new DiffBudget(limits);
  const unchanged: ListedFile[] = [];
  for (const file of files) {
    if ((await patches.header()) !== patchHeader(file)) {
      unchanged.push(file);
      continue;
    }
    const patch = await patches.read(budget.patchBytes(file.path));
    const limitStatus = budget.add(patch, file.path);
    const hasContent = !limitStatus.isCollapsed && !limitStatus.isTooLarge && !limitStatus.isOverflow;
    yield { file, patch: hasContent ? patch : { ...patch, content: emptyPatch.content }, ...limitStatus };
    if (limitStatus.isOverflow && !limits.allPaths) return;
  }
  for (const file of unchanged) {
    const { linesAdded = 0, linesRemoved = 0 } = file;
    yield { file, patch: { ...emptyPatch, linesAdded, linesRemoved }, ...withinLimits };
  }
}
