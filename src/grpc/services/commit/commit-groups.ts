import { type RevisionBatches, readCommits, readMailmap } from "../../../operations/read/index.ts";
import type { GitCommit } from "../../../proto/gen/gitaly/GitCommit.ts";
import type { RepositoryVersion } from "../../../repository/index.ts";
import { chunkedBatches } from "../chunked.ts";
import { type CommitOptions, parseCommit } from "./parse-commit.ts";

/** Reads the commits with these ids as Gitaly's messages, in groups that fit into one response. Leaves out ids that name no commit. */
export function commitGroups(
  version: RepositoryVersion,
  oids: RevisionBatches,
  signal: AbortSignal,
  options: CommitOptions = {},
): AsyncGenerator<GitCommit[]> {
  return chunkedBatches(readGitCommits(version, oids, signal, options), commitBytes);
}

/** Reads the same commits, in the batches in which they arrive. */
export async function* readGitCommits(
  version: RepositoryVersion,
  oids: RevisionBatches,
  signal: AbortSignal,
  options: CommitOptions = {},
): AsyncGenerator<readonly GitCommit[]> {
  const mailmap = await readMailmap(version, signal);
  for await (const part of readCommits(version, oids, signal)) {
    yield part.flatMap(({ object }) => (object ? [parseCommit(object.oid, object.content, { mailmap, ...options })] : []));
  }
}

/** An upper bound for the encoded size of a commit. */
export function commitBytes({ subject, body, author, committer, parentIds, trailers, referencedBy }: GitCommit): number {
  const texts = [subject, body, author?.name, author?.email, committer?.name, committer?.email, ...(referencedBy ?? [])];
  for (const { key, value } of trailers ?? []) texts.push(key, value);
  return texts.reduce((sum, text) => sum + 8 + (text?.length ?? 0), 512 + 72 * (parentIds?.length ?? 0));
}
