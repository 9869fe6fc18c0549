import type { ByteString } from "../../../base/index.ts";
import type { RepositoryVersion } from "../../../repository/index.ts";
import { isAncestor } from "./merge-base.ts";

/** "forced" if `git push` would need `--force`. */
export type Move = "fast-forward" | "forced";

/** How a ref moved from one object to another. Undefined if the version lacks the new one. */
export async function moveOf(
  version: RepositoryVersion,
  { name, oldOid, newOid }: { readonly name: ByteString; readonly oldOid: string; readonly newOid: string },
  signal: AbortSignal,
): Promise<Move | undefined> {
  if (name.startsWith("refs/tags/")) return "forced";
  const newer = await version.describeObject(newOid, {}, signal);
  if (!newer) return undefined;
  // An ancestor of a commit that is there cannot have been pruned.
  const older = await version.describeObject(oldOid, {}, signal);
  const areCommits = older?.type === "commit" && newer.type === "commit";
  return areCommits && (await isAncestor(version, { older: oldOid, newer: newOid }, signal)) ? "fast-forward" : "forced";
}
