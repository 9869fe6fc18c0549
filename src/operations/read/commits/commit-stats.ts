import { treeOid } from "../../../git/index.ts";
import type { RepositoryVersion } from "../../../repository/index.ts";
import { fileDiffStats } from "../diffs/diff-stats.ts";
import type { ShortStats } from "./walk-commits.ts";

/** Counts what a commit changes against its first parent. Binary files have no lines. Errors: those of `RepositoryVersion.output`. */
export async function commitStats(
  version: Pick<RepositoryVersion, "output" | "describeObject" | "objectFormat">,
  oid: string,
  signal: AbortSignal,
): Promise<ShortStats> {
  const parent = await version.describeObject(`${oid}^`, { as: "commit" }, signal);
  const trees = { oldTree: parent?.oid ?? treeOid(new Uint8Array(), version.objectFormat), newTree: oid };
  const stats = { changedFiles: 0, additions: 0, deletions: 0 };
  for await (const { linesAdded, linesRemoved } of fileDiffStats(version, trees, signal)) {
    stats.changedFiles++;
    stats.additions += linesAdded;
    stats.deletions += linesRemoved;
  }
  return stats;
}
