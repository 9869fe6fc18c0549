import { CodedError } from "../../../../base/index.ts";
import { typeOfMode } from "../../../../git/index.ts";
import { type PathEntry, TreeEntryFinder } from "../../../../operations/read/index.ts";
import type { PageLocation } from "../repository-view.ts";

const treeMode = 0o040000;

/** Finds what the view's path names. Errors: `not_found`. */
export async function entryAt({ version, path, commitOid }: PageLocation, signal: AbortSignal): Promise<PathEntry> {
  if (commitOid === undefined) throw new CodedError("not_found", "the default branch does not exist; name a branch, tag or commit");
  if (path === "") {
    const root = await version.describeObject(commitOid, { as: "tree" }, signal);
    if (root) return { path, type: "tree", mode: treeMode, oid: root.oid };
  }
  const entry = await new TreeEntryFinder(version).find(commitOid, path, signal);
  if (!entry) throw new CodedError("not_found", "this branch, tag or commit has no such file or directory");
  return { ...entry, path, type: typeOfMode(entry.mode) };
}
