import { type ByteString, nextSlice, Slices } from "../../../base/index.ts";
import { type TreeEntry, treeContent, treeOid } from "../../../git/index.ts";
import { isZeroOid } from "../../../refs/index.ts";
import type { ByteStream } from "../byte-stream.ts";
import { type ChangedFile, splitTypeChange } from "./changed-file.ts";
import { type ComparableVersion, type DiffOptions, patchFlags, readDiffTree } from "./diff-tree.ts";
import { emptyPatch, type Patch, PatchReader, patchHeader } from "./patch-reader.ts";

/** A tree of so many entries takes about a millisecond to make. */
const maxRunLength = 1000;

/** The diff of two blobs. */
export interface BlobDiff {
  readonly file: ChangedFile;
  readonly patch: Patch;
}

/**
 * Diffs pairs of blobs, each as the old and new content of a file, in the order of `files`. The `.gitattributes` of their new paths apply.
 * Patches of `limitBytes` or more have no content. Errors: `git_failed`, also if a blob is missing.
 */
export async function* blobDiffs(
  version: ComparableVersion,
  files: readonly ChangedFile[],
  options: Omit<DiffOptions, "paths"> & { readonly limitBytes: number },
  signal: AbortSignal,
): AsyncGenerator<BlobDiff> {
  const format = version.objectFormat;
  // Git compares trees, not lists of blobs. These exist only for the command.
  const runs: { readonly trees: readonly Uint8Array[]; readonly heading: string; readonly files: readonly ChangedFile[] }[] = [];
  const slices = new Slices();
  for (const run of sortedRuns(files)) {
    if (slices.isOver(8 + run.length)) await nextSlice();
    const oldTree = treeContent(run.filter((file) => !isZeroOid(file.oldOid)).map((file) => entry(file, file.oldMode, file.oldOid)));
    const newTree = treeContent(run.filter((file) => !isZeroOid(file.oid)).map((file) => entry(file, file.mode, file.oid)));
    const heading = `${treeOid(oldTree, format)} ${treeOid(newTree, format)}`;
    runs.push({ trees: [oldTree, newTree], heading, files: run.flatMap((file) => splitTypeChange(file, format)) });
  }
  const command = {
    flags: ["--stdin", "--patch", "--full-index", "--no-renames", ...patchFlags(options)],
    input: runs.map(({ heading }) => `${heading}\n`).join(""),
    trees: runs.flatMap(({ trees }) => trees),
  };
  const read = async function* (stream: ByteStream): AsyncGenerator<BlobDiff> {
    const patches = new PatchReader(stream);
    for (const run of runs) {
      if ((await patches.header()) === run.heading) patches.skipHeader();
      for (const file of run.files) {
        const hasPatch = (await patches.header()) === patchHeader({ oldPath: file.path, path: file.path });
        yield { file, patch: hasPatch ? await patches.read(options.limitBytes) : emptyPatch };
      }
    }
  };
  yield* readDiffTree(version, command, read, signal);
}

function entry({ path }: ChangedFile, mode: number, oid: string): TreeEntry {
  return { mode, name: path, oid };
}

/** Splits `files` into runs of strictly ascending paths, because the names in a tree are unique and sorted. */
function* sortedRuns(files: readonly ChangedFile[]): Generator<readonly ChangedFile[]> {
  let run: ChangedFile[] = [];
  let last: ByteString = "";
  for (const file of files) {
    if (run.length === maxRunLength || (run.length > 0 && file.path <= last)) {
      yield run;
      run = [];
    }
    run.push(file);
    last = file.path;
  }
  if (run.length > 0) yield run;
}
