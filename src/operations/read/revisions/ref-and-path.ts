import type { ByteString } from "../../../base/index.ts";
import type { RepositoryVersion } from "../../../repository/index.ts";

/** The parts of `REVISION/PATH`. */
export interface RefAndPath {
  /** As written in the input. */
  readonly revision: ByteString;
  /** The full name if it is a branch or tag, else `revision`. */
  readonly fullName: ByteString;
  /** Without leading or trailing slashes; "" for the root of the tree. */
  readonly path: ByteString;
}

/**
 * Splits text such as `feature/x/src/main.ts`. Names of branches and tags may have slashes too, so the longest one that exists wins, and a branch
 * wins over a tag of the same name. If there is none, the revision ends at the first slash.
 */
export function splitRefAndPath({ refs }: Pick<RepositoryVersion, "refs">, text: ByteString): RefAndPath {
  let longest: RefAndPath | undefined;
  let end = -1;
  do {
    end = text.indexOf("/", end + 1);
    const revision = end === -1 ? text : text.slice(0, end);
    const candidates = revision.startsWith("refs/") ? [revision] : [`refs/heads/${revision}`, `refs/tags/${revision}`];
    const fullName = candidates.find((name) => refs.get(name) !== undefined);
    if (fullName !== undefined) longest = { revision, fullName, path: end === -1 ? "" : cleanPath(text.slice(end)) };
    // A long path may have thousands of slashes.
    if (!hasRefsBelow(refs, revision)) break;
  } while (end !== -1);
  if (longest) return longest;
  const [revision = ""] = text.split("/", 1);
  return { revision, fullName: revision, path: cleanPath(text.slice(revision.length)) };
}

/** Whether any ref name continues after `revision` and a slash. */
function hasRefsBelow(refs: RepositoryVersion["refs"], revision: ByteString): boolean {
  return ["", "refs/heads/", "refs/tags/"].some((root) => {
    const [first] = refs.withPrefix(`${root}${revision}/`);
    return first !== undefined;
  });
}

/** Removes leading and trailing slashes, and collapses repeated ones. */
export function cleanPath(path: ByteString): ByteString {
  return path
    .split("/")
    .filter((part) => part !== "")
    .join("/");
}
