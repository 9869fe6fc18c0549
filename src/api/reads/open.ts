import { CodedError, toByteString } from "../../base/index.ts";
import type { ObjectInfo } from "../../git/index.ts";
import type { RepositoryVersion } from "../../repository/index.ts";
import { ApiFailure } from "../api-failure.ts";
import { type Place, revisionNamed } from "../place.ts";
import { shownText } from "../shapes/text.ts";

/** The failure for a name that leads to nothing. */
function nothingAt({ revision, path }: Place): ApiFailure {
  const message = path === "" ? "no branch, tag or commit has this name" : "there is no such revision, or it has nothing at this path";
  return new ApiFailure(404, message, { details: { ...shownText("revision", revision), ...(path === "" ? {} : shownText("path", path)) } });
}

/** Runs `find` on a place in a repository. Errors: `ApiFailure` if that finds nothing. */
export async function foundAt<T>(place: Place, find: (place: Place) => Promise<T | undefined>): Promise<T> {
  const found = await find(place).catch((error: unknown) => {
    // A name with spaces, for example, cannot be one of a revision.
    if (!CodedError.is(error, "invalid_argument")) throw error;
    return undefined;
  });
  if (found === undefined) throw nothingAt(place);
  return found;
}

/** Refuses what is no directory. Errors: `ApiFailure`. */
export function checkTree({ type }: Pick<ObjectInfo, "type">): void {
  if (type !== "tree") throw new ApiFailure(404, "this is not a directory; `raw` reads files");
}

/** Finds the commit that a revision leads to. Errors: `ApiFailure`. */
export async function commitAt(version: RepositoryVersion, revision: string, signal: AbortSignal): Promise<ObjectInfo> {
  return await foundAt({ revision, path: "" }, (place) => version.describeObject(place.revision, { as: "commit" }, signal));
}

/** The id of the commit that a text in a request means. Errors: `ApiFailure`. */
export async function commitNamed(version: RepositoryVersion, text: string, signal: AbortSignal): Promise<string> {
  return (await commitAt(version, revisionNamed(version, toByteString(text)), signal)).oid;
}
