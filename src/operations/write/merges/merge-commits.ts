import { type SignableParts, signedCommit } from "../commit-object.ts";
import type { Draft } from "../draft.ts";
import { cleanTree } from "./merge-conflict.ts";
import { type MergeSides, mergeHistories } from "./merge-trees.ts";

/** The two commits to merge, and the fields of the merge commit. */
export interface CommitsToMerge extends Omit<SignableParts, "tree" | "parents">, MergeSides {
  /** Whether the new commit has only `ours` as its parent. Default false. */
  readonly squash?: boolean;
}

/** Creates a merge commit, even if a fast-forward is possible. Returns its id. Errors: `MergeConflict`, `git_failed`. */
export async function mergeCommits(draft: Draft, merge: CommitsToMerge, signal: AbortSignal): Promise<string> {
  const { ours, theirs, squash = false } = merge;
  const tree = cleanTree(await mergeHistories(draft, merge, signal));
  return await draft.add(await signedCommit({ ...merge, tree, parents: squash ? [ours] : [ours, theirs] }, draft.objectFormat, signal));
}
