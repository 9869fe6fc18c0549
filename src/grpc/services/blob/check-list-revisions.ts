import { type ByteString, CodedError } from "../../../base/index.ts";
import { checkRevisions } from "../../../operations/read/index.ts";
import { byteStrings } from "../byte-strings.ts";
import { withErrorPrefix } from "../error-prefix.ts";

/** Validates the revisions of a request that lists reachable objects. Errors: `invalid_argument`. */
export async function checkListRevisions(revisions: readonly (string | Buffer)[]): Promise<readonly ByteString[]> {
  if (revisions.length === 0) throw new CodedError("invalid_argument", "missing revisions");
  return await byteStrings(revisions, (revision) =>
    withErrorPrefix("invalid revision", () => checkRevisions([revision], { withPaths: true })),
  );
}
