import type { ByteString } from "../../../base/index.ts";
import { readLines } from "../../../git/index.ts";
import type { RepositoryVersion } from "../../../repository/index.ts";
import { type BlameOptions, blame } from "./blame.ts";

/** A commit's details from `git blame`. */
interface BlamedCommit {
  readonly oid: string;
  readonly author: ByteString;
  /** Unix time in seconds. */
  readonly seconds: number;
  readonly summary: ByteString;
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
