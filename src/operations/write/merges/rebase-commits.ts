import { CodedError } from "../../../base/index.ts";
import { readLines } from "../../../git/index.ts";
import { mergeBase, parsePerson } from "../../read/index.ts";
import { commitObject, type Signature } from "../commit-object.ts";
import type { Draft, DraftedCommit } from "../draft.ts";
import { MergeConflict } from "./merge-trees.ts";
import { applyChange } from "./pick-commit.ts";

export interface CommitsToRebase {
  /** The tip of the commits to rebase. */
  readonly branch: string;
  /** The commit to rebase onto. */
  readonly upstream: string;
  /** An ancestor of `branch` whose history is excluded. Default: none. */
  readonly base?: string | undefined;
  readonly committer: Signature;
}

/** A commit of a rebase cannot be applied. */
export class RebaseConflict extends MergeConflict {
  readonly commit: string;

  constructor(commit: string, files: readonly string[]) {
    super(files);
    this.commit = commit;
  }
}

/**
 * Rebases the commits that only `branch` has onto `upstream`, and returns the new tip. Skips merges, commits whose changes `upstream` has,
 * and commits that become empty. Errors: `RebaseConflict`, `failed_precondition` if the commits have no common history, `git_failed`.
 */
export async function rebaseCommits(draft: Draft, rebase: CommitsToRebase, signal: AbortSignal): Promise<string> {
  const { branch, upstream, committer } = rebase;
  const common = await mergeBase(draft, [upstream, branch], signal);
  if (common === undefined) throw new CodedError("failed_precondition", "the commits have no common history", { upstream, branch });
  if (common === upstream) return branch;
  if (common === branch) return upstream;
  let tip = upstream;
  for (const oid of await commitsOf(draft, rebase, signal)) {
    const picked = (await draft.readCommit(oid, signal)) as DraftedCommit;
    const change = await applyChange(draft, picked, tip, signal).catch((error: unknown) => {
      throw error instanceof MergeConflict ? new RebaseConflict(oid, error.files) : error;
    });
    if (change.isEmpty && !change.wasEmpty) continue;
    const message = Buffer.from(picked.headers.message, "latin1");
    tip = await draft.add(commitObject({ tree: change.tree, parents: [tip], author: authorOf(picked), committer, message }));
  }
  return tip;
}

/** The commits to apply, oldest first. */
async function commitsOf(draft: Draft, { upstream, branch, base }: CommitsToRebase, signal: AbortSignal): Promise<readonly string[]> {
  const flags = ["--cherry-pick", "--right-only", "--no-merges", "--topo-order", "--reverse"];
  const revisions = [`${upstream}...${branch}`, ...(base === undefined ? [] : [`^${base}`])];
  const oids: string[] = [];
  for await (const lines of readLines(draft.output({ command: "rev-list", flags, revisions }, signal))) {
    oids.push(...lines);
  }
  return oids;
}

/** A commit's author and date, for a new commit with the same changes. An invalid date, which git would reject, is replaced. */
export function authorOf({ headers }: DraftedCommit): Signature {
  const { name, email, seconds, timezone } = parsePerson(headers.first("author") ?? "");
  return { name, email, date: `${seconds || 0} ${/^[+-]\d{4}$/.test(timezone) ? timezone : "+0000"}` };
}
