import { type ByteString, CodedError } from "../../../base/index.ts";
import { checkRevision } from "../../../refs/index.ts";

/** The parts of `REVISION:PATH`. */
interface RevisionPath {
  readonly revision: ByteString;
  /** Undefined without a colon, "" for the root of the tree. */
  readonly path: ByteString | undefined;
}

/** Options that may appear among revisions: they expand to many revisions, or negate them. */
const pseudoRevision = /^--(?:all|not|alternate-refs|branches(?:=.*)?|tags(?:=.*)?|glob=.*)$/s;

/** Whether this is a pseudo-revision such as `--all`. */
export function isPseudoRevision(revision: ByteString): boolean {
  return pseudoRevision.test(revision);
}

/**
 * Checks revisions for `resolveRevisions`: names, ranges, `--all` and the like, and `REVISION:PATH` if `withPaths` says so. Errors:
 * `invalid_argument`.
 */
export function checkRevisions(revisions: readonly ByteString[], options: { readonly withPaths?: boolean } = {}): void {
  for (const revision of revisions) {
    if (isPseudoRevision(revision)) continue;
    if (!options.withPaths) checkRevision(revision);
    else {
      if (revision.includes("\0")) throw new CodedError("invalid_argument", "revision can't contain NUL");
      checkRevision(splitRevisionPath(revision).revision);
    }
  }
}

/** Splits text at its first colon, which no revision contains. */
export function splitRevisionPath(text: ByteString): RevisionPath {
  const colon = text.indexOf(":");
  return colon === -1 ? { revision: text, path: undefined } : { revision: text.slice(0, colon), path: text.slice(colon + 1) };
}
