import { type ByteString, CodedError } from "../base/index.ts";
import { oidLength } from "./object-format.ts";
import { isFullOid } from "./ref-name.ts";
import type { RefSnapshot, RefView } from "./ref-table.ts";

const maxBytes = 4096;
const suffixPattern = /^(?:\^[0-9]{0,6}|~[0-9]{0,6}|\^\{(?:commit|tree|blob|tag|object)?\})+$/;

/** The prefixes with which git tries a short ref name, in this order. */
export const refPrefixes = ["", "refs/", "refs/tags/", "refs/heads/", "refs/remotes/"] as const;

/**
 * Refuses revisions that git could take for an option, or that name more than one object. Errors: `invalid_argument`.
 */
export function checkRevision(revision: ByteString): void {
  const problem = problemWith(revision);
  if (problem) throw new CodedError("invalid_argument", problem, { revision: revision.slice(0, 200) });
}

function problemWith(revision: ByteString): string | undefined {
  // One test passes nearly all revisions, of which a request can have 200,000.
  if (revision.length <= maxBytes && /^\w[\w./^~{}-]*$/.test(revision)) return undefined;
  if (revision === "") return "empty revision";
  if (revision.startsWith("-")) return "revision can't start with '-'";
  if (/[ \t\n\v\f\r]/.test(revision)) return "revision can't contain whitespace";
  if (revision.includes("\0")) return "revision can't contain NUL";
  if (revision.includes(":")) return "revision can't contain ':'";
  if (revision.includes("\\")) return "revision can't contain '\\'";
  if (revision.length > maxBytes) return "revision is too long";
  return undefined;
}

/** A revision whose name was found. `oid` and `suffix` together are valid input for `cat-file`. */
export interface ResolvedRevision {
  /** A full id, or the abbreviation from the caller. */
  readonly oid: string;
  /** For example `^2~10^{commit}`. */
  readonly suffix: string;
  /** True if a ref names the object, so that the repository must have it. */
  readonly fromRef: boolean;
}

/**
 * Finds a revision among the snapshot's refs. Returns undefined if nothing has that name. Errors: `invalid_argument`.
 */
export function resolveRevision(view: RefSnapshot, revision: ByteString): ResolvedRevision | undefined {
  checkRevision(revision);
  // No ref name has these characters.
  const suffixAt = revision.search(/[\^~]/);
  const [base, suffix] = suffixAt < 0 ? [revision, ""] : [revision.slice(0, suffixAt), revision.slice(suffixAt)];
  if (suffix !== "" && !suffixPattern.test(suffix)) return undefined;
  // A full object id never names a ref, even if a ref has that name.
  if (isFullOid(base, view.objectFormat)) return { oid: base.toLowerCase(), suffix, fromRef: false };
  const named = base === "HEAD" || base === "@" ? view.refs.get(view.head)?.oid : findRef(view.refs, base);
  if (named !== undefined) return { oid: named, suffix, fromRef: true };
  return /^[0-9a-f]{4,63}$/i.test(base) && base.length < oidLength(view.objectFormat)
    ? { oid: base.toLowerCase(), suffix, fromRef: false }
    : undefined;
}

function findRef(refs: RefView, name: ByteString): string | undefined {
  for (const prefix of refPrefixes) {
    const found = refs.get(prefix + name);
    if (found) return found.oid;
  }
  return refs.get(`refs/remotes/${name}/HEAD`)?.oid;
}
