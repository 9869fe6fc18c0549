import { readMailmap } from "../../../operations/read/index.ts";
import type { GitCommit } from "../../../proto/gen/gitaly/GitCommit.ts";
import type { RefEntry } from "../../../refs/index.ts";
import type { RepositoryVersion } from "../../../repository/index.ts";
import { chunkedBatches } from "../chunked.ts";
import { commitBytes } from "../commit/commit-groups.ts";
import { parseCommit } from "../commit/parse-commit.ts";
import { readTargets } from "./read-targets.ts";

/** A branch with its commit. */
interface BranchWithCommit {
  readonly name: Buffer;
  readonly commit: GitCommit;
}

/** Reads the commits of branches, in groups that fit into one response. Skips refs that do not point at a commit. */
export async function* branchGroups(
  version: RepositoryVersion,
  refs: readonly RefEntry[],
  signal: AbortSignal,
): AsyncGenerator<BranchWithCommit[]> {
  if (refs.length === 0) return;
  const mailmap = await readMailmap(version, signal);
  async function* branches(): AsyncGenerator<readonly BranchWithCommit[]> {
    for await (const targets of readTargets(version, refs, { withTags: false }, signal)) {
      yield targets.flatMap(({ ref, commit }) =>
        commit ? [{ name: Buffer.from(ref.name, "latin1"), commit: parseCommit(commit.oid, commit.content, { mailmap }) }] : [],
      );
    }
  }
  yield* chunkedBatches(branches(), ({ name, commit }) => name.length + 8 + commitBytes(commit));
}
