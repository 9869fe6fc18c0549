import type { ByteString } from "../../../base/index.ts";
import type { ReadCommand } from "../../../git/index.ts";
import type { RepositoryVersion } from "../../../repository/index.ts";
import { ByteStream } from "../byte-stream.ts";

/** The members of a version that the diff functions need. */
export type ComparableVersion = Pick<RepositoryVersion, "output" | "describeObject" | "objectFormat">;

/** Two trees, by the ids of trees or commits. */
export interface TreePair {
  readonly oldTree: string;
  readonly newTree: string;
}

/** Which whitespace changes to ignore: changes in amount, or all. */
export type IgnoreWhitespace = "amount" | "all";

/** How two trees are compared. */
export interface DiffOptions {
  /** Pathspecs. Default: everything. */
  readonly paths?: readonly ByteString[];
  /** Default: whitespace is significant. */
  readonly ignoredSpace?: IgnoreWhitespace | undefined;
  /** A word diff, as `git diff --word-diff=porcelain` prints it. Default false. */
  readonly words?: boolean;
}

const whitespaceFlags: Readonly<Record<IgnoreWhitespace, string>> = { amount: "--ignore-space-change", all: "--ignore-all-space" };

/** Git's flags for the patch format. */
export function patchFlags({ ignoredSpace, words }: DiffOptions): readonly string[] {
  return [...(ignoredSpace ? [whitespaceFlags[ignoredSpace]] : []), ...(words ? ["--word-diff=porcelain"] : [])];
}

/** Starts `git diff-tree`, with external diff drivers and textconv disabled. */
export function diffTree(
  version: Pick<RepositoryVersion, "output">,
  { flags, ...command }: Omit<ReadCommand, "command">,
  signal: AbortSignal,
): AsyncIterable<Uint8Array> {
  const all = ["-r", "--no-ext-diff", "--no-textconv", ...flags];
  return version.output({ command: "diff-tree", flags: all, ...command }, signal);
}

/** Parses the output of `git diff-tree` with `read`. The command ends when that is done. */
export async function* readDiffTree<T>(
  version: Pick<RepositoryVersion, "output">,
  command: Omit<ReadCommand, "command">,
  read: (stream: ByteStream) => AsyncGenerator<T>,
  signal: AbortSignal,
): AsyncGenerator<T> {
  const stream = new ByteStream(diffTree(version, command, signal));
  try {
    yield* read(stream);
    // Drain the output, so that git's exit status is checked.
    while (await stream.next());
  } finally {
    await stream.close();
  }
}
