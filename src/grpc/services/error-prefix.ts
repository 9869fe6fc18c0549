import { CodedError } from "../../base/index.ts";

/** Runs a check, and prefixes its error message with `step`, as Gitaly does. */
export function withErrorPrefix<T>(step: string, check: () => T): T {
  try {
    return check();
  } catch (error) {
    throw CodedError.is(error) ? new CodedError(error.code, `${step}: ${error.message}`, error.fields) : error;
  }
}

/** Awaits the creation of a repository. If the name is taken, uses Gitaly's error message. */
export async function awaitCreation(what: "repository" | "fork" | "object pool", creation: Promise<unknown>): Promise<void> {
  try {
    await creation;
  } catch (cause) {
    if (!CodedError.is(cause, "repository_exists")) throw cause;
    throw new CodedError(cause.code, `creating ${what}: ${cause.message}`, cause.fields);
  }
}
