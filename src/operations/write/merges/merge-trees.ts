import { writeFile } from "node:fs/promises";
import { join } from "node:path";
import type { ByteString } from "../../../base/index.ts";
import { readLines } from "../../../git/index.ts";
import { commitObject, type SignableParts, signedCommit } from "../commit-object.ts";
import type { Draft } from "../draft.ts";
import type { Signature } from "../signature.ts";
import { cleanTree } from "./merge-conflict.ts";
import { type AttributeSource, mergeDriverRules } from "./merge-drivers.ts";
import { type MergedTree, type MergeTreeOutput, parseMergeTreeOutput } from "./merge-tree-output.ts";

const nobody: Signature = { name: "nobody", email: "nobody", date: "0 +0000" };

/** The commits to merge, which may have unrelated histories. */
export interface MergeSides {
  readonly ours: string;
  readonly theirs: string;
  /** Default: the default branch. */
  readonly attributeSource?: AttributeSource | undefined;
}

/** Merges two commits, with the merge drivers that attributes select. Errors: `git_failed`, `limit_exceeded`. */
export async function mergeHistories(draft: Draft, merge: MergeSides, signal: AbortSignal): Promise<MergedTree> {
  const { ours, attributeSource = "default branch" } = merge;
  const merged = await runMergeTree(draft, merge, undefined, signal);
  // Git before 2.43 reads no attributes from a tree. Drivers matter only for the files whose content it has merged.
  const rules = await mergeDriverRules(draft, { ours, attributeSource }, merged.contentMerges, signal);
  if (rules === undefined) return merged;
  const attributesFile = join(draft.dir, "merge-attributes");
  await writeFile(attributesFile, rules, "latin1");
  return await runMergeTree(draft, merge, attributesFile, signal);
}

async function runMergeTree(
  draft: Draft,
  { ours, theirs }: MergeSides,
  attributesFile: string | undefined,
  signal: AbortSignal,
): Promise<MergeTreeOutput> {
  const flags = ["--write-tree", "-z", "--messages", "--allow-unrelated-histories"];
  const fields: ByteString[] = [];
  const output = draft.output({ command: "merge-tree", flags, revisions: [ours, theirs], goodExits: [0, 1], attributesFile }, signal);
  for await (const lines of readLines(output, "\0")) fields.push(...lines);
  return parseMergeTreeOutput(fields);
}

/** A three-way merge of trees. Errors: `git_failed`. */
export async function mergeTrees(
  draft: Draft,
  { base, ours, theirs }: { readonly base: string; readonly ours: string; readonly theirs: string },
  signal: AbortSignal,
): Promise<MergedTree> {
  if (ours === base || ours === theirs) return { tree: theirs, isClean: true, conflicts: [] };
  if (theirs === base) return { tree: ours, isClean: true, conflicts: [] };
  // Git before 2.40 has no `--merge-base`, so the trees are wrapped in commits with a common parent.
  const commit = (tree: string, ...parents: string[]) =>
    draft.add(commitObject({ tree, parents, author: nobody, committer: nobody, message: new Uint8Array() }));
  const parent = await commit(base);
  return await mergeHistories(draft, { ours: await commit(ours, parent), theirs: await commit(theirs, parent) }, signal);
}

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
