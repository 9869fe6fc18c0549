import { type ByteString, CodedError } from "../../../base/index.ts";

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

export interface MergeTreeOutput extends MergedTree {
  /** The paths for which git has run a merge driver. */
  readonly contentMerges: ReadonlySet<ByteString>;
}

const sides = { 1: "base", 2: "ours", 3: "theirs" } as const;

/** Parses the NUL-terminated fields that `git merge-tree -z --messages` prints. Errors: `git_failed`. */
export function parseMergeTreeOutput(fields: readonly ByteString[]): MergeTreeOutput {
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
