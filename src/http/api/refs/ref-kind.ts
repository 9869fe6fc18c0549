import { type ByteString, toByteString } from "../../../base/index.ts";
import type { ObjectInfo } from "../../../git/index.ts";
import { qualifyRevision } from "../../../operations/read/index.ts";
import { otherMeaningOf, type RefEntry } from "../../../refs/index.ts";
import type { RepositoryVersion } from "../../../repository/index.ts";
import { decodeBytes } from "../../site/index.ts";
import { ApiError } from "../api-error.ts";
import { findOrThrow } from "../reads/open.ts";
import { formatText } from "../schemas/text.ts";

/** Branches or tags. */
export interface RefKind {
  /** The first segment of their URL paths. */
  readonly address: "branches" | "tags";
  readonly prefix: "refs/heads/" | "refs/tags/";
}

/** The ref that a URL names. Errors: `ApiError` if it does not exist. */
export function refAt({ refs }: Pick<RepositoryVersion, "refs">, { prefix }: RefKind, raw: string): RefEntry {
  const name = decodeBytes(raw);
  const ref = refs.get(prefix + name);
  if (ref) return ref;
  throw new ApiError(404, "no such ref; omit the name to list the refs", { details: formatText("name", name) });
}

/** Checks the short name of a new branch or tag. The ref update checks git's other rules. Errors: `ApiError`. */
export function checkNewName(version: RepositoryVersion, name: ByteString): void {
  const meaning = otherMeaningOf(name, version);
  if (meaning === undefined) return;
  throw new ApiError(400, `git would read this name as ${meaning}; choose another name`, { details: formatText("name", name) });
}

/** Resolves the new target of a ref. A branch must point to a commit. Errors: `ApiError`. */
export async function targetOf(version: RepositoryVersion, kind: RefKind, text: string, signal: AbortSignal): Promise<ObjectInfo> {
  const location = { revision: qualifyRevision(version, toByteString(text)), path: "" };
  const options = kind.address === "branches" ? ({ as: "commit" } as const) : {};
  return await findOrThrow(location, ({ revision }) => version.describeObject(revision, options, signal));
}
