import type { ByteString } from "../../base/index.ts";
import { cleanPath, qualifyRevision, splitRefAndPath } from "../../operations/read/index.ts";
import type { RepositoryVersion } from "../../repository/index.ts";
import { decodeBytes } from "../site/index.ts";

/** A revision with a path below it. */
export interface RevisionAndPath {
  /** A full name if a branch or tag is meant. */
  readonly revision: ByteString;
  /** "" for the root. */
  readonly path: ByteString;
}

/**
 * Parses the undecoded `{revision}/{path}` of a URL. A client that encodes the revision's slashes as `%2F` gets exactly that revision.
 * Otherwise the longest matching branch or tag name wins. Errors: `invalid_argument`.
 */
export function parseRevisionAndPath(version: Pick<RepositoryVersion, "refs" | "objectFormat">, raw: string): RevisionAndPath {
  const slash = raw.indexOf("/");
  const first = slash === -1 ? raw : raw.slice(0, slash);
  if (!/%2f/i.test(first)) {
    const { fullName, path } = splitRefAndPath(version, decodeBytes(raw));
    return { revision: fullName, path };
  }
  const path = slash === -1 ? "" : decodeBytes(raw.slice(slash + 1));
  return { revision: qualifyRevision(version, decodeBytes(first)), path: cleanPath(path) };
}
