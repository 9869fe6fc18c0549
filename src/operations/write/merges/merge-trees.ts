import { writeFile } from "node:fs/promises";
import { join } from "node:path";
import { type ByteString, CodedError } from "../../../base/index.ts";
import { readLines } from "../../../git/index.ts";
import { commitObject, type SignableParts, type Signature, signedCommit } from "../commit-object.ts";
import type { Draft } from "../draft.ts";
import { type AttributeSource, mergeDriverRules } from "./merge-drivers.ts";

/** One of the up to three stages of a conflicted file. */
interface ConflictEntry {
  readonly path: ByteString;
  readonly side: "base" | "ours" | "theirs";
  readonly mode: number;
  readonly oid: string;
}

interface MergedTree {
  /** The id of the tree. Conflicted files contain conflict markers. */
  readonly tree: string;
  /** Whether the merge had no conflicts. */
  readonly isClean: boolean;
  /** May be empty even if the merge is not clean. */
  readonly conflicts: readonly ConflictEntry[];
}

interface MergeTreeOutput extends MergedTree {
  /** The paths for which git has run a merge driver. */
  readonly contentMerges: ReadonlySet<ByteString>;
}

const sides = { 1: "base", 2: "ours", 3: "theirs" } as const;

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

/** A merge has conflicts. */
export class MergeConflict extends CodedError {
  /** The paths, each once. May be empty if directories were renamed. */
  readonly files: readonly ByteString[];

  constructor(files: Iterable<ByteString>) {
    const paths = [...new Set(files)];
    super("failed_precondition", "merge: there are conflicting files", { files: paths.slice(0, 10) });
    this.files = paths;
  }
}

/** The id of a tree without conflicts. Errors: `MergeConflict`. */
export function cleanTree({ tree, isClean, conflicts }: MergedTree): string {
  if (!isClean) throw new MergeConflict(conflicts.map(({ path }) => path));
  return tree;
}

/** Parses the NUL-terminated fields that `git merge-tree -z --messages` prints. Errors: `git_failed`. */
function parseMergeTreeOutput(fields: readonly ByteString[]): MergeTreeOutput {
  const [tree = ""] = fields;
  // An empty field ends the list of conflicts.
  const end = fields.indexOf("");
  if (!/^[0-9a-f]{40,64}$/.test(tree) || end < 0) throw new CodedError("git_failed", "git merged no tree");
  const conflicts = fields.slice(1, end).map(parseConflict);
  const contentMerges = new Set<ByteString>();
  let isClean = conflicts.length === 0;
  // Each message has a count, that many paths, a stable type and a text. Advice on submodules may follow.
  for (let at = end + 1; /^\d+$/.test(fields[at] ?? ""); at += Number(fields[at]) + 3) {
    const type = fields[at + Number(fields[at]) + 1] ?? "";
    if (type === "Auto-merging") contentMerges.add(fields[at + 1] as ByteString);
    else if (type.startsWith("CONFLICT")) isClean = false;
  }
  return { tree, isClean, conflicts, contentMerges };
}

function parseConflict(entry: ByteString): ConflictEntry {
  const [, mode = "", oid = "", stage = "", path = ""] = /^([0-7]+) ([0-9a-f]+) ([123])\t(.*)$/s.exec(entry) ?? [];
  if (path === "") throw new CodedError("git_failed", "git described a conflict in an unknown way", { entry: entry.slice(0, 200) });
  return { path, side: sides[stage as unknown as keyof typeof sides], mode: Number.parseInt(mode, 8), oid };
}
