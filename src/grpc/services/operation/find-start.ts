import { type ByteString, CodedError, displayText } from "../../../base/index.ts";

/** Runs `find` on the revision that a user names. Errors: `failed_precondition` if it finds nothing there. */
export async function findStart<T>(revision: ByteString, find: (revision: ByteString) => Promise<T | undefined>): Promise<T> {
  const found = await find(revision).catch((error: unknown) => {
    if (!CodedError.is(error, "invalid_argument")) throw error;
    return undefined;
  });
  if (found !== undefined) return found;
  throw new CodedError("failed_precondition", `revspec '${displayText(revision)}' not found`);
}
