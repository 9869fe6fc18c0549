import { type ByteString, CodedError } from "../../../base/index.ts";
import { readLines } from "../../../git/index.ts";
import { commitObject } from "../commit-object.ts";
import type { Draft } from "../draft.ts";
import type { Signature } from "../signature.ts";

/** One of the up to three stages of a conflicted file. */
interface ConflictEntry {
  readonly path: ByteString;
  readonly side: "base" | "ours" | "theirs";
  readonly mode: number;
  readonly oid: string;
}

export interface MergedTree {
  /** The id of the tree. Conflicted files contain conflict markers. */
  readonly tree: string;
  /** Whether the merge had no conflicts. */
  readonly isClean: boolean;
  /** May be empty even if the merge is not clean. */
  readonly conflicts: readonly ConflictEntry[];
}

const sides = { 1: "base", 2: "ours", 3: "theirs" } as const;
const nobody: Signature = { name: "nobody", email: "nobody", date: "0 +0000" };

/** Merges two commits, which may have unrelated histories. Errors: `git_failed`. */
export async function mergeHistories(
  draft: Draft,
  { ours, theirs }: { readonly ours: string; readonly theirs: string },
  signal: AbortSignal,
): Promise<MergedTree> {
  const flags = ["--write-tree", "-z", "--allow-unrelated-histories"];
  const fields: ByteString[] = [];
  const output = draft.output({ command: "merge-tree", flags, revisions: [ours, theirs], goodExits: [0, 1] }, signal);
  for await (const lines of readLines(output, "\0")) fields.push(...lines);
  const [tree = "", ...rest] = fields;
  if (!/^[0-9a-f]{40,64}$/.test(tree)) throw new CodedError("git_failed", "git merged no tree");
  // An empty field ends the list of conflicts. Informational messages follow, but only if there are conflicts.
  return { tree, isClean: rest.length === 0, conflicts: rest.slice(0, rest.indexOf("")).map(parseConflict) };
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

function parseConflict(entry: ByteString): ConflictEntry {
  const [, mode = "", oid = "", stage = "", path = ""] = /^([0-7]+) ([0-9a-f]+) ([123])\t(.*)$/s.exec(entry) ?? [];
  if (path === "") throw new CodedError("git_failed", "git described a conflict in an unknown way", { entry: entry.slice(0, 200) });
  return { path, side: sides[stage as unknown as keyof typeof sides], mode: Number.parseInt(mode, 8), oid };
}
