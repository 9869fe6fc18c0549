import { CodedError, toByteString } from "../../../base/index.ts";
import type { TreePair } from "../../../operations/read/index.ts";
import { checkRevision } from "../../../refs/index.ts";
import type { RepositoryVersion } from "../../../repository/index.ts";
import type { RequestOf } from "../../server/index.ts";

/** The fields of requests that compare two commits. */
type ComparedFields = Pick<RequestOf<"CommitDiff">, "leftCommitId" | "rightCommitId">;

/** Errors: `invalid_argument`. */
export function checkCompared({ leftCommitId, rightCommitId }: ComparedFields): void {
  if (leftCommitId === "") throw new CodedError("invalid_argument", "empty LeftCommitId");
  if (rightCommitId === "") throw new CodedError("invalid_argument", "empty RightCommitId");
  checkRevision(leftCommitId);
  checkRevision(rightCommitId);
}

/** Finds what the request compares. Errors: `failed_precondition` if the repository does not have both. */
export async function comparedTrees(
  { leftCommitId, rightCommitId }: ComparedFields,
  version: RepositoryVersion,
  signal: AbortSignal,
): Promise<TreePair> {
  const [oldTree, newTree] = await Promise.all([leftCommitId, rightCommitId].map((id) => comparedObject(id, "tree", version, signal)));
  return { oldTree: oldTree as string, newTree: newTree as string };
}

/** Errors: `failed_precondition` if the revision names nothing of that type. */
export async function comparedObject(
  revision: string,
  as: "commit" | "tree",
  version: RepositoryVersion,
  signal: AbortSignal,
): Promise<string> {
  const found = await version.describeObject(toByteString(revision), { as }, signal);
  if (!found) throw new CodedError("failed_precondition", "there is no such revision to compare", { revision: revision.slice(0, 200) });
  return found.oid;
}
