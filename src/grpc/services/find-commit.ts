import { type ByteString, CodedError } from "../../base/index.ts";
import type { RepositoryVersion } from "../../repository/index.ts";

/** The id of the commit that a revision names. Undefined if it names none, or is no valid revision. */
export async function findCommit(
  version: Pick<RepositoryVersion, "describeObject">,
  revision: ByteString,
  signal: AbortSignal,
): Promise<string | undefined> {
  try {
    return (await version.describeObject(revision, { as: "commit" }, signal))?.oid;
  } catch (error) {
    if (CodedError.is(error, "invalid_argument")) return undefined;
    throw error;
  }
}
