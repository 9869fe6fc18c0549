import { CodedError } from "../../../base/index.ts";
import { type SignableParts, signedCommit } from "../commit-object.ts";
import type { Draft, DraftedCommit } from "../draft.ts";
import { cleanTree, mergeTrees } from "./merge-trees.ts";

/** A commit to cherry-pick or revert. */
export interface CommitToPick extends Omit<SignableParts, "tree" | "parents"> {
  readonly picked: DraftedCommit;
  /** The parent of the new commit. */
  readonly onto: string;
}

/** The result of a commit's changes on top of another commit. */
export interface AppliedChange {
  readonly tree: string;
  /** Whether the tree equals that of the other commit. */
  readonly isEmpty: boolean;
  /** Whether the picked commit itself is empty. */
  readonly wasEmpty: boolean;
}

/** Applies a commit's diff against its first parent to `onto`, or reverts it there. Errors: `MergeConflict`, `git_failed`. */
export async function applyChange(
  draft: Draft,
  picked: DraftedCommit,
  onto: string,
  signal: AbortSignal,
  { isReverted = false } = {},
): Promise<AppliedChange> {
  const [parent] = picked.headers.all("parent");
  const before = parent === undefined ? await draft.add({ type: "tree", content: new Uint8Array() }) : await treeOf(draft, parent, signal);
  const after = picked.headers.first("tree") ?? "";
  const ours = await treeOf(draft, onto, signal);
  const [base, theirs] = isReverted ? [after, before] : [before, after];
  const tree = cleanTree(await mergeTrees(draft, { base, ours, theirs }, signal));
  return { tree, isEmpty: tree === ours, wasEmpty: before === after };
}

/** Cherry-picks a commit. Undefined if the result is empty. Errors: those of `applyChange`, `failed_precondition` for a root commit. */
export async function pickCommit(draft: Draft, pick: CommitToPick, signal: AbortSignal): Promise<string | undefined> {
  const { oid, headers } = pick.picked;
  if (headers.first("parent") === undefined) throw new CodedError("failed_precondition", "the commit has no parent", { oid });
  return await commitChange(draft, pick, await applyChange(draft, pick.picked, pick.onto, signal), signal);
}

/** Reverts a commit. Undefined if the result is empty. Errors: those of `applyChange`. */
export async function revertCommit(draft: Draft, pick: CommitToPick, signal: AbortSignal): Promise<string | undefined> {
  return await commitChange(draft, pick, await applyChange(draft, pick.picked, pick.onto, signal, { isReverted: true }), signal);
}

async function commitChange(
  draft: Draft,
  pick: CommitToPick,
  { tree, isEmpty }: AppliedChange,
  signal: AbortSignal,
): Promise<string | undefined> {
  return isEmpty ? undefined : await draft.add(await signedCommit({ ...pick, tree, parents: [pick.onto] }, draft.objectFormat, signal));
}

async function treeOf(draft: Draft, oid: string, signal: AbortSignal): Promise<string> {
  const commit = await draft.readCommit(oid, signal);
  if (!commit) throw new CodedError("corrupt", "the repository lacks a commit of its history", { oid });
  return commit.headers.first("tree") ?? "";
}
