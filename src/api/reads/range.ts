import type { ByteString } from "../../base/index.ts";
import { mergeBase } from "../../content/index.ts";
import { treeOid } from "../../git/index.ts";
import type { RepositoryVersion } from "../../repository/index.ts";
import { decodeBytes } from "../../web/index.ts";
import { ApiFailure } from "../api-failure.ts";
import { type Place, placeOf, revisionNamed } from "../place.ts";
import { commitAt, foundAt } from "./open.ts";

/** Two trees to compare, by their ids. */
export interface ComparedTrees {
  readonly oldTree: string;
  readonly newTree: string;
  /** Only what is at or below this path counts. "": everything. */
  readonly path: string;
}

/** What a range can be. */
export const rangeDoc = "`A...B`: diff from the merge base to B; `A..B`: diff from A to B; a single commit: diff against its first parent.";

/**
 * Reads `{range}/{path}` of an address, which is not decoded yet, and finds the trees. Dots that are written as `%2E` belong to a name. Errors:
 * `ApiFailure`.
 */
export async function treesOf(version: RepositoryVersion, raw: string, signal: AbortSignal): Promise<ComparedTrees> {
  const [, from, dots, to = ""] = /^(.*?)(\.{2,3})(.*)$/s.exec(raw) ?? [];
  const treeAt = (place: Place) => treeOidAt(version, place.revision, signal);
  if (from === undefined) {
    const place = placeOf(version, raw);
    const { oid } = await commitAt(version, place.revision, signal);
    const parent = await version.describeObject(`${oid}^`, { as: "tree" }, signal);
    const oldTree = parent?.oid ?? treeOid(new Uint8Array(), version.objectFormat);
    return { oldTree, newTree: await treeAt({ revision: oid, path: "" }), path: place.path };
  }
  const old = revisionNamed(version, decodeBytes(from) || "HEAD");
  const place = placeOf(version, to === "" ? "HEAD" : to);
  const newTree = await treeAt({ ...place, path: "" });
  if (dots === "..") return { oldTree: await treeAt({ revision: old, path: "" }), newTree, path: place.path };
  const commits = [(await commitAt(version, old, signal)).oid, (await commitAt(version, place.revision, signal)).oid];
  const base = await mergeBase(version, commits, signal);
  if (base === undefined) throw new ApiFailure(404, "the revisions have no merge base; use `..` instead of `...` to compare them directly");
  return { oldTree: await treeAt({ revision: base, path: "" }), newTree, path: place.path };
}

/** The id of the tree that a revision leads to. Errors: `ApiFailure`. */
export async function treeOidAt(version: RepositoryVersion, revision: ByteString, signal: AbortSignal): Promise<string> {
  return (await foundAt({ revision, path: "" }, (place) => version.describeObject(place.revision, { as: "tree" }, signal))).oid;
}
