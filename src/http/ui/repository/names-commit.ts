import type { RefEntry } from "../../../refs/index.ts";
import type { RepositoryVersion } from "../../../repository/index.ts";

/** Whether a ref leads to a commit. A tag may also point to a tree or a blob, which has no pages. */
export async function namesCommit(version: RepositoryVersion, { name, oid, peeled }: RefEntry, signal: AbortSignal): Promise<boolean> {
  return name.startsWith("refs/heads/") || (await version.describeObject(peeled ?? oid, { as: "commit" }, signal)) !== undefined;
}
