import type { ByteString } from "../../../base/index.ts";
import { hasRefs, isFullOid, shortRefName } from "../../../refs/index.ts";
import type { RepositoryVersion } from "../../../repository/index.ts";

type Refs = Pick<RepositoryVersion, "refs" | "objectFormat">;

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
 * Splits text such as `feature/x/src/main.ts`. Names of branches and tags may have slashes too, so the longest one that exists wins. If
 * there is none, or the text starts with a full object id, the revision ends at the first slash.
 */
export function splitRefAndPath(version: Refs, text: ByteString): RefAndPath {
  let longest: RefAndPath | undefined;
  let end = -1;
  do {
    end = text.indexOf("/", end + 1);
    const revision = end === -1 ? text : text.slice(0, end);
    const fullName = fullRevision(version, revision);
    if (fullName !== undefined) longest = { revision, fullName, path: end === -1 ? "" : cleanPath(text.slice(end)) };
    // A long path may have thousands of slashes.
    if (isFullOid(revision, version.objectFormat) || !hasRefsBelow(version.refs, revision)) break;
  } while (end !== -1);
  if (longest) return longest;
  const [revision = ""] = text.split("/", 1);
  return { revision, fullName: revision, path: cleanPath(text.slice(revision.length)) };
}

/** The revision with the full name of its branch or tag, or unchanged if it names neither. */
export function qualifyRevision(version: Refs, revision: ByteString): ByteString {
  return fullRevision(version, revision) ?? revision;
}

/** The name for a ref in a link: its short name if `splitRefAndPath` reads that as this ref whatever path follows, else its full name. */
export function unambiguousName(version: Refs, fullName: ByteString): ByteString {
  const name = shortRefName(fullName);
  const [first = ""] = name.split("/", 1);
  const isAmbiguous =
    fullRevision(version, name) !== fullName || isFullOid(first, version.objectFormat) || hasRefsBelow(version.refs, name);
  return isAmbiguous ? fullName : name;
}

/**
 * Expands the ref name in a revision such as `main~2`. A branch wins over a tag of the same name. As in git, `HEAD`, full object ids and
 * full names keep their meaning even if a branch or tag has such a name.
 */
function fullRevision({ refs, objectFormat }: Refs, revision: ByteString): ByteString | undefined {
  const [name = ""] = revision.split(/[~^]/, 1);
  if (name === "HEAD" || name === "@" || isFullOid(name, objectFormat)) return undefined;
  const prefixes = name.startsWith("refs/") ? ["", "refs/heads/", "refs/tags/"] : ["refs/heads/", "refs/tags/"];
  const prefix = prefixes.find((candidate) => refs.get(candidate + name) !== undefined);
  return prefix === undefined ? undefined : prefix + revision;
}

/** Whether any ref name continues after `revision` and a slash. */
function hasRefsBelow(refs: RepositoryVersion["refs"], revision: ByteString): boolean {
  return ["", "refs/heads/", "refs/tags/"].some((root) => hasRefs(refs, `${root}${revision}/`));
}

/** Removes leading and trailing slashes, and collapses repeated ones. */
export function cleanPath(path: ByteString): ByteString {
  return path
    .split("/")
    .filter((part) => part !== "")
    .join("/");
}
