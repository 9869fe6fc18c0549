import { type ByteString, CodedError } from "../../../base/index.ts";
import { checkRevision } from "../../../refs/index.ts";

/** Validates the common fields of search requests, and returns the revision. Errors: `invalid_argument`. */
export function checkSearch({ query, ref }: { readonly query: string; readonly ref: Buffer }): ByteString {
  if (query === "") throw new CodedError("invalid_argument", "no query given");
  if (query.includes("\0")) throw new CodedError("invalid_argument", "the query contains NUL");
  if (ref.length === 0) throw new CodedError("invalid_argument", "no ref given");
  const revision = ref.toString("latin1");
  if (revision.startsWith("-")) throw new CodedError("invalid_argument", "invalid ref argument");
  checkRevision(revision);
  return revision;
}
