import { CodedError } from "../base/index.ts";

/** Runs a check. If it fails, the message begins with `step`, as Gitaly's does. */
export function inStep<T>(step: string, check: () => T): T {
  try {
    return check();
  } catch (error) {
    throw CodedError.is(error) ? new CodedError(error.code, `${step}: ${error.message}`, error.fields) : error;
  }
}

/** Waits for a new repository. If its name is taken, the message is Gitaly's. */
export async function creating(what: "repository" | "fork" | "object pool", creation: Promise<unknown>): Promise<void> {
  try {
    await creation;
  } catch (cause) {
    if (!CodedError.is(cause, "repository_exists")) throw cause;
    throw new CodedError(cause.code, `creating ${what}: ${cause.message}`, cause.fields);
  }
}
