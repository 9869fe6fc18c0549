import { type ByteString, CodedError, toByteString } from "../../base/index.ts";
import { checkRevisions } from "../../content/index.ts";
import { inStep } from "../named-step.ts";

/** Checks the revisions of a request that lists the objects that they reach. Errors: `invalid_argument`. */
export function checkListed(revisions: readonly string[]): readonly ByteString[] {
  if (revisions.length === 0) throw new CodedError("invalid_argument", "missing revisions");
  const bytes = revisions.map(toByteString);
  inStep("invalid revision", () => checkRevisions(bytes, { withPaths: true }));
  return bytes;
}
