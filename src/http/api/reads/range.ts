import type { ByteString } from "../../../base/index.ts";
import { treeOid } from "../../../git/index.ts";
import { mergeBase, qualifyRevision } from "../../../operations/read/index.ts";
import type { RepositoryVersion } from "../../../repository/index.ts";
import { decodeBytes } from "../../site/index.ts";
import { ApiError } from "../api-error.ts";
import { parseRevisionAndPath, type RevisionAndPath } from "../revision-and-path.ts";
import { commitAt, findOrThrow } from "./open.ts";

/** Two trees to compare, by their ids. */
export interface ComparedTrees {
  readonly oldTree: string;
  readonly newTree: string;
  /** Limits the comparison to this path and what is below it. "": everything. */
  readonly path: string;
}

/** The description of the `range` parameter. */
export const rangeDoc = "`A...B`: diff from the merge base to B; `A..B`: diff from A to B; a single commit: diff against its first parent.";

/** Parses the undecoded `{range}/{path}` of a URL and resolves the trees. Dots encoded as `%2E` belong to a name. Errors: `ApiError`. */
export async function treesOf(version: RepositoryVersion, raw: string, signal: AbortSignal): Promise<ComparedTrees> {
  const [, from, dots, to = ""] = /^(.*?)(\.{2,3})(.*)$/s.exec(raw) ?? [];
  const treeAt = (location: RevisionAndPath) => treeOidAt(version, location.revision, signal);
  if (from === undefined) {
    const location = parseRevisionAndPath(version, raw);
    const { oid } = await commitAt(version, location.revision, signal);
    const parent = await version.describeObject(`${oid}^`, { as: "tree" }, signal);
    const oldTree = parent?.oid ?? treeOid(new Uint8Array(), version.objectFormat);
    return { oldTree, newTree: await treeAt({ revision: oid, path: "" }), path: location.path };
  }
  const old = qualifyRevision(version, decodeBytes(from) || "HEAD");
  const location = parseRevisionAndPath(version, to === "" ? "HEAD" : to);
  const newTree = await treeAt({ ...location, path: "" });
  if (dots === "..") return { oldTree: await treeAt({ revision: old, path: "" }), newTree, path: location.path };
  const commits = [(await commitAt(version, old, signal)).oid, (await commitAt(version, location.revision, signal)).oid];
  const base = await mergeBase(version, commits, signal);
  if (base === undefined) throw new ApiError(404, "the revisions have no merge base; use `..` instead of `...` to compare them directly");
  return { oldTree: await treeAt({ revision: base, path: "" }), newTree, path: location.path };
}

/** Resolves a revision to a tree id. Errors: `ApiError`. */
export async function treeOidAt(version: RepositoryVersion, revision: ByteString, signal: AbortSignal): Promise<string> {
  return (await findOrThrow({ revision, path: "" }, (location) => version.describeObject(location.revision, { as: "tree" }, signal))).oid;
}
