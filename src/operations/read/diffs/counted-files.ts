import type { ByteString } from "../../../base/index.ts";
import type { ByteStream } from "../byte-stream.ts";
import { type ChangedFile, readChangedFile } from "./changed-file.ts";
import { type FileStats, readStats } from "./diff-stats.ts";
import { type ComparableVersion, readDiffTree, type TreePair } from "./diff-tree.ts";

/** A changed file, and how many of its lines changed. */
export interface CountedFile extends ChangedFile, Pick<FileStats, "linesAdded" | "linesRemoved" | "isBinary"> {}

/** The files that differ between two trees. */
export interface CountedFiles {
  /** The first ones, in the order of their patches. */
  readonly files: readonly CountedFile[];
  /** This and the line counts are totals over all files. */
  readonly count: number;
  readonly linesAdded: number;
  readonly linesRemoved: number;
}

/** Lists at most `maxFiles` of the files that differ between two trees. Renames are detected as in `fileDiffs`. Errors: `git_failed`. */
export async function countedFiles(
  version: Pick<ComparableVersion, "output">,
  { oldTree, newTree }: TreePair,
  { most: maxFiles, paths }: { readonly most: number; readonly paths?: readonly ByteString[] },
  signal: AbortSignal,
): Promise<CountedFiles> {
  const flags = ["-z", "--raw", "--numstat", "--find-renames=30%"];
  const read = async function* (stream: ByteStream) {
    const changed: ChangedFile[] = [];
    let count = 0;
    for (let file = await readChangedFile(stream); file; file = await readChangedFile(stream)) if (count++ < maxFiles) changed.push(file);
    const files: CountedFile[] = [];
    const totals = { linesAdded: 0, linesRemoved: 0 };
    for (let stats = await readStats(stream); stats; stats = await readStats(stream)) {
      const { linesAdded, linesRemoved, isBinary } = stats;
      totals.linesAdded += linesAdded;
      totals.linesRemoved += linesRemoved;
      const file = changed[files.length];
      if (file) files.push({ ...file, linesAdded, linesRemoved, isBinary });
    }
    yield { files, count, ...totals };
  };
  let found: CountedFiles = { files: [], count: 0, linesAdded: 0, linesRemoved: 0 };
  const command = { flags, revisions: [oldTree, newTree], ...(paths?.length ? { paths } : {}) };
  for await (const one of readDiffTree(version, command, read, signal)) found = one;
  return found;
}
