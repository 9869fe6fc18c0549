import { type ByteString, CodedError } from "../../../../base/index.ts";
import { mergeBase, qualifyRevision, splitRefAndPath, unambiguousName } from "../../../../operations/read/index.ts";
import type { RepositoryVersion } from "../../../../repository/index.ts";

/** A resolved `A...B` or `A..B`, with a path that may follow `B`. */
export interface ComparedRange {
  /** As written in the input. */
  readonly from: ByteString;
  readonly dots: ByteString;
  /** For links, in which a path may follow it. */
  readonly to: ByteString;
  /** "" for all files. */
  readonly path: ByteString;
  readonly fromCommit: string;
  readonly toCommit: string;
  /** The old side of the diff: `A`, or with `...` the merge base. Undefined if there is no merge base. */
  readonly base: string | undefined;
}

/** Resolves a range. Undefined if the text is not one. Errors: `not_found` if a revision does not resolve. */
export async function comparedRange(version: RepositoryVersion, text: ByteString, signal: AbortSignal): Promise<ComparedRange | undefined> {
  const [, from, dots = "", rest] = /^(.+?)(\.{2,3})(.+)$/s.exec(text) ?? [];
  if (from === undefined || rest === undefined) return undefined;
  const commitOf = async (name: ByteString) => {
    const commit = await version.describeObject(name, { as: "commit" }, signal);
    if (!commit) throw new CodedError("not_found", "the repository has no such branch, tag or commit");
    return commit.oid;
  };
  const { fullName, path } = splitRefAndPath(version, rest);
  const to = unambiguousName(version, fullName);
  const fromCommit = await commitOf(qualifyRevision(version, from));
  const toCommit = await commitOf(fullName);
  const base = dots === ".." ? fromCommit : await mergeBase(version, [fromCommit, toCommit], signal);
  return { from, dots, to, path, fromCommit, toCommit, base };
}
