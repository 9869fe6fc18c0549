import { type ByteString, CodedError } from "../../../base/index.ts";
import { checkRevision } from "../../../refs/index.ts";
import { splitRevisionPath } from "./revision-path.ts";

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
