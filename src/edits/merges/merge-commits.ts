import { type SignableParts, signedCommit } from "../commit-object.ts";
import type { Draft } from "../draft.ts";
import { cleanTree } from "./merge-conflict.ts";
import { mergeHistories } from "./merge-trees.ts";

/** What a merge brings together, and what its commit says. */
export interface CommitsToMerge extends Omit<SignableParts, "tree" | "parents"> {
  readonly ours: string;
  readonly theirs: string;
  /** Whether the new commit has only `ours` as its parent. Default false. */
  readonly squash?: boolean;
}

/** Makes a commit with the changes of two others, also if one of them has the other in its history. Returns its id. Errors: `MergeConflict`, `git_failed`. */
export async function mergeCommits(draft: Draft, merge: CommitsToMerge, signal: AbortSignal): Promise<string> {
  const { ours, theirs, squash = false } = merge;
  const tree = cleanTree(await mergeHistories(draft, { ours, theirs }, signal));
  return await draft.add(await signedCommit({ ...merge, tree, parents: squash ? [ours] : [ours, theirs] }, draft.objectFormat, signal));
}
