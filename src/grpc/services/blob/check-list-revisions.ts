import { type ByteString, CodedError, toByteString } from "../../../base/index.ts";
import { checkRevisions } from "../../../operations/read/index.ts";
import { withErrorPrefix } from "../error-prefix.ts";

/** Validates the revisions of a request that lists reachable objects. Errors: `invalid_argument`. */
export function checkListRevisions(revisions: readonly string[]): readonly ByteString[] {
  if (revisions.length === 0) throw new CodedError("invalid_argument", "missing revisions");
  const bytes = revisions.map(toByteString);
  withErrorPrefix("invalid revision", () => checkRevisions(bytes, { withPaths: true }));
  return bytes;
}
