import { type ByteString, CodedError } from "../../../base/index.ts";
import type { Draft } from "../draft.ts";
import { TreeDraft } from "../files/tree-draft.ts";
import { mergeHistories } from "../merges/merge-trees.ts";

/** The two commits of a merge. */
export interface Sides {
  readonly ours: string;
  readonly theirs: string;
}

/** A file with merge conflicts. A path is "" if that side has no such file. */
export interface ConflictedFile {
  /** Its path in the merged tree. */
  readonly path: ByteString;
  readonly ourPath: ByteString;
  readonly theirPath: ByteString;
  readonly ancestorPath: ByteString;
  /** 0 if our side has no such file. */
  readonly ourMode: number;
  /** Our blob. Undefined if there is none. */
  readonly ourOid: string | undefined;
}

/** The merged text of a file, with conflict markers. */
export interface MarkedFile {
  /** The markers are labelled with commit ids. */
  readonly text: ByteString;
  /** The same text, with paths as marker labels. */
  readonly formatted: ByteString;
  readonly mode: number;
}

/** Merges two commits as far as git can. `files` have conflicts in the merged tree. Errors: `git_failed`. */
export async function listConflicts(
  draft: Draft,
  sides: Sides,
  signal: AbortSignal,
): Promise<{ readonly tree: TreeDraft; readonly files: readonly ConflictedFile[] }> {
  const { tree, conflicts } = await mergeHistories(draft, sides, signal);
  const files = new Map<ByteString, ConflictedFile>();
  for (const { path, side, mode, oid } of conflicts) {
    const none = { path, ourPath: "", theirPath: "", ancestorPath: "", ourMode: 0, ourOid: undefined };
    const file = files.get(path) ?? none;
    const found = { base: { ancestorPath: path }, ours: { ourPath: path, ourMode: mode, ourOid: oid }, theirs: { theirPath: path } }[side];
    files.set(path, { ...file, ...found });
  }
  return { tree: new TreeDraft(draft, tree), files: [...files.values()] };
}

/** Reads a file of the merged tree. Errors: `not_found` if there is no file, such as for submodules; those of `Draft.readObject`. */
export async function readMarkedFile(
  draft: Draft,
  tree: TreeDraft,
  file: ConflictedFile,
  { ours, theirs }: Sides,
  signal: AbortSignal,
): Promise<MarkedFile> {
  const entry = await tree.find(file.path, signal);
  const blob = entry?.oid === undefined ? undefined : await draft.readObject(entry.oid, {}, signal);
  if (!entry || blob?.type !== "blob") throw new CodedError("not_found", "there is no merged file", { path: file.path });
  const text = Buffer.from(blob.content).toString("latin1");
  const formatted = text
    .replaceAll(new RegExp(`^<{7} ${ours}`, "gm"), () => `<<<<<<< ${file.ourPath}`)
    .replaceAll(new RegExp(`^>{7} ${theirs}`, "gm"), () => `>>>>>>> ${file.theirPath}`);
  return { text, formatted, mode: entry.mode };
}
