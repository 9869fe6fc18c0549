import { CodedError, toByteString } from "../../../base/index.ts";
import type { ObjectInfo } from "../../../git/index.ts";
import { qualifyRevision } from "../../../operations/read/index.ts";
import type { RepositoryVersion } from "../../../repository/index.ts";
import { ApiError } from "../api-error.ts";
import type { RevisionAndPath } from "../revision-and-path.ts";
import { formatText } from "../schemas/text.ts";

/** The 404 error for a revision or path that does not resolve. */
function notFoundError({ revision, path }: RevisionAndPath): ApiError {
  const missing = revision === "HEAD" ? "the default branch does not exist (`branches` lists the others)" : "there is no such revision";
  const named = revision === "HEAD" ? missing : "no branch, tag or commit has this name";
  const message = path === "" ? named : `${missing}, or it has nothing at this path`;
  return new ApiError(404, message, { details: { ...formatText("revision", revision), ...(path === "" ? {} : formatText("path", path)) } });
}

/** Runs `find` on a revision and path. Errors: `ApiError` if it finds nothing. */
export async function findOrThrow<T>(location: RevisionAndPath, find: (location: RevisionAndPath) => Promise<T | undefined>): Promise<T> {
  const found = await find(location).catch((error: unknown) => {
    // A name with spaces, for example, cannot be a revision.
    if (!CodedError.is(error, "invalid_argument")) throw error;
    return undefined;
  });
  if (found === undefined) throw notFoundError(location);
  return found;
}

/** Errors: `ApiError` if the object is not a tree. */
export function checkTree({ type }: Pick<ObjectInfo, "type">): void {
  if (type !== "tree") throw new ApiError(404, "this is not a directory; `raw` reads files");
}

/** Resolves a revision to a commit. Errors: `ApiError`. */
export async function commitAt(version: RepositoryVersion, revision: string, signal: AbortSignal): Promise<ObjectInfo> {
  return await findOrThrow({ revision, path: "" }, (location) => version.describeObject(location.revision, { as: "commit" }, signal));
}

/** Resolves a revision from a request to a commit id. Errors: `ApiError`. */
export async function resolveCommitId(version: RepositoryVersion, text: string, signal: AbortSignal): Promise<string> {
  return (await commitAt(version, qualifyRevision(version, toByteString(text)), signal)).oid;
}
