import { CodedError, toByteString } from "../../../base/index.ts";
import { isZeroOid } from "../../../refs/index.ts";
import type { RepositoryVersion } from "../../../repository/index.ts";
import { objectIdProblem } from "../object-id.ts";

/** A request's expected old object id. Undefined if it sets none. With `mayBeZero`, zeros mean "no ref". Errors: `invalid_argument`. */
export async function expectedOldOid(
  version: RepositoryVersion,
  text: string,
  signal: AbortSignal,
  { mayBeZero = false } = {},
): Promise<string | undefined> {
  if (text === "") return undefined;
  const problem = objectIdProblem(toByteString(text), version.objectFormat);
  if (problem !== undefined) throw new CodedError("invalid_argument", `invalid expected old object ID: ${problem}`);
  if (isZeroOid(text) ? mayBeZero : await version.describeObject(text, {}, signal)) return text;
  throw new CodedError("invalid_argument", "cannot resolve expected old object ID: reference not found");
}
