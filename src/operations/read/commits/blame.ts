import type { ByteString } from "../../../base/index.ts";
import type { ObjectInfo } from "../../../git/index.ts";
import type { RepositoryVersion } from "../../../repository/index.ts";
import { readBlob } from "../blobs/read-blob.ts";
import { readMailmap } from "./mailmap.ts";

export interface BlameOptions {
  readonly commitOid: string;
  /** A path without `.` and `..`. */
  readonly path: ByteString;
  /** The first and the last line. Default: all lines. */
  readonly range?: readonly [number, number] | undefined;
  /** Commits to ignore, such as those that only moved or formatted lines. Their lines are attributed to earlier commits. */
  readonly ignored?: readonly string[];
}

/** Yields for each line the commit that wrote it, as `git blame --porcelain` prints them. Errors: those of `RepositoryVersion.output`. */
export async function* blame(
  version: RepositoryVersion,
  { commitOid, path, range, ignored = [] }: BlameOptions,
  signal: AbortSignal,
): AsyncGenerator<Uint8Array> {
  const flags = ["--porcelain", ...(range ? [`-L${range.join(",")}`] : []), ...ignored.map((oid) => `--ignore-rev=${oid}`)];
  // Git looks for the mailmap in HEAD.
  const withRefs = (await readMailmap(version, signal)) !== undefined;
  yield* version.output({ command: "blame", flags, revisions: [commitOid], paths: [path], withRefs }, signal);
}

/** Counts the lines of a blob, including a last line without a newline. */
export async function countLines(version: RepositoryVersion, blob: ObjectInfo, signal: AbortSignal): Promise<number> {
  let lines = 0;
  let last = 0x0a;
  for await (const chunk of readBlob(version, blob, Number.POSITIVE_INFINITY, signal)) {
    for (let at = chunk.indexOf(0x0a); at !== -1; at = chunk.indexOf(0x0a, at + 1)) lines++;
    last = chunk.at(-1) ?? last;
  }
  return last === 0x0a ? lines : lines + 1;
}
