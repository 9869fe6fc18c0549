import { CodedError } from "../../../../base/index.ts";
import { typeOfMode } from "../../../../git/index.ts";
import { type PathEntry, TreeEntryFinder } from "../../../../operations/read/index.ts";
import type { RepositoryView } from "../repository-view.ts";

/** What a path names: a file, a directory or a submodule. */
export type EntryAt = Pick<PathEntry, "type" | "mode" | "oid">;

const treeMode = 0o040000;

/** Finds what the view's path names. Errors: `not_found`. */
export async function entryAt({ version, path, commitOid }: RepositoryView, signal: AbortSignal): Promise<EntryAt> {
  if (commitOid === undefined) throw new CodedError("not_found", "nothing was pushed to this repository yet");
  if (path === "") {
    const root = await version.describeObject(commitOid, { as: "tree" }, signal);
    if (root) return { type: "tree", mode: treeMode, oid: root.oid };
  }
  const entry = await new TreeEntryFinder(version).find(commitOid, path, signal);
  if (!entry) throw new CodedError("not_found", "this branch, tag or commit has no such file or directory");
  return { ...entry, type: typeOfMode(entry.mode) };
}
