import { CodedError, displayText } from "../../../base/index.ts";
import { type SignableParts, signedCommit } from "../commit-object.ts";
import type { Draft } from "../draft.ts";
import type { TreeDraft } from "../files/tree-draft.ts";
import { type ConflictedFile, listConflicts, readMarkedFile, type Sides } from "./list-conflicts.ts";
import { type Resolution, resolveText, UnresolvedConflict } from "./resolve-text.ts";

/** A merge with the user's conflict resolutions. */
export interface ResolvedMerge extends Sides, Omit<SignableParts, "tree" | "parents"> {
  readonly resolutions: readonly Resolution[];
}

/**
 * Creates the commit that merges `theirs` into `ours`. Returns its id. Errors: `UnresolvedConflict`, those of `resolveText`, `not_found`
 * for a resolution of a file without conflicts, `git_failed`.
 */
export async function resolveConflicts(draft: Draft, merge: ResolvedMerge, signal: AbortSignal): Promise<string> {
  const { tree, files } = await listConflicts(draft, merge, signal);
  const unresolved = new Map(files.map((file) => [file.path, file]));
  for (const resolution of merge.resolutions) {
    const file = unresolved.get(resolution.path);
    if (!file) throw new CodedError("not_found", "the file has no conflict", { path: resolution.path });
    unresolved.delete(resolution.path);
    const { mode, content } = await resolve(draft, tree, file, merge, resolution, signal);
    await tree.set(file.path, { mode, oid: await draft.add({ type: "blob", content }) }, signal);
  }
  const [missing] = unresolved.keys();
  if (missing !== undefined) throw new UnresolvedConflict(`Missing resolutions for the following files: ${displayText(missing)}`);
  const { oid, trees } = await tree.finish(signal);
  for (const one of trees.values()) await draft.add(one);
  return await draft.add(await signedCommit({ ...merge, tree: oid, parents: [merge.ours, merge.theirs] }, draft.objectFormat, signal));
}

async function resolve(
  draft: Draft,
  tree: TreeDraft,
  file: ConflictedFile,
  sides: Sides,
  resolution: Resolution,
  signal: AbortSignal,
): Promise<{ readonly mode: number; readonly content: Buffer }> {
  const { text, formatted, mode } = await readMarkedFile(draft, tree, file, sides, signal);
  if (resolution.content !== undefined) {
    if (resolution.content === formatted)
      throw new UnresolvedConflict(`Resolved content has no changes for file ${displayText(file.path)}`);
    return { mode, content: Buffer.from(resolution.content, "latin1") };
  }
  const content = resolveText(text, sides, resolution);
  // Git adds a newline to the last line of each side, so that the following marker starts a line.
  const our = file.ourOid === undefined ? undefined : await draft.readObject(file.ourOid, {}, signal);
  const endsWithNewline = our === undefined || our.content.at(-1) === 0x0a;
  return { mode, content: Buffer.from(endsWithNewline ? content : content.replace(/\r?\n$/, ""), "latin1") };
}
