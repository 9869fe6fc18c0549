import type { ByteString } from "../../../base/index.ts";
import { type ObjectInfo, readLines } from "../../../git/index.ts";
import type { RepositoryVersion } from "../../../repository/index.ts";
import { readBlob } from "../blobs/read-blob.ts";
import { readMailmap } from "./mailmap.ts";

/** A commit's details from `git blame`. */
interface BlamedCommit {
  readonly oid: string;
  readonly author: ByteString;
  /** Unix time in seconds. */
  readonly seconds: number;
  readonly summary: ByteString;
}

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

/** Consecutive lines from the same commit. */
export interface BlamedLines {
  readonly commit: BlamedCommit;
  /** The number of the first line, from 1. */
  readonly first: number;
  readonly count: number;
}

/** Yields the blame of a file as runs of lines, in line order. Errors: those of `blame`. */
export async function* blamedLines(version: RepositoryVersion, options: BlameOptions, signal: AbortSignal): AsyncGenerator<BlamedLines> {
  const commits = new Map<string, BlamedCommit>();
  let headers = new Map<string, ByteString>();
  let current: { readonly oid: string; readonly line: number } | undefined;
  let run: BlamedLines | undefined;
  for await (const lines of readLines(blame(version, options, signal))) {
    for (const line of lines) {
      if (!current) {
        const [oid = "", , number] = line.split(" ");
        current = { oid, line: Number(number) };
        headers = new Map();
      } else if (!line.startsWith("\t")) {
        const space = line.indexOf(" ");
        headers.set(line.slice(0, Math.max(0, space)), line.slice(space + 1));
      } else {
        // Git describes each commit once, at its first line.
        const commit = commits.get(current.oid) ?? commitOf(current.oid, headers);
        commits.set(current.oid, commit);
        if (run?.commit === commit) run = { ...run, count: run.count + 1 };
        else {
          if (run) yield run;
          run = { commit, first: current.line, count: 1 };
        }
        current = undefined;
      }
    }
  }
  if (run) yield run;
}

function commitOf(oid: string, headers: ReadonlyMap<string, ByteString>): BlamedCommit {
  const author = headers.get("author") ?? "";
  return { oid, author, seconds: Number(headers.get("author-time")), summary: headers.get("summary") ?? "" };
}
