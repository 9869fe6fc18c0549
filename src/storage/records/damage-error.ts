import { CodedError, type Fields } from "../../base/index.ts";

/** The error for stored data that is damaged or lost. Clients see only the message, so it names the remedy. */
export function damageError(what: string, fields: Fields, code: "corrupt" | "artifact_missing" = "corrupt"): CodedError {
  return new CodedError(code, `${what}; an operator must run gitaly repo fsck --repair on the repository`, fields);
}

/** A rejection handler that turns a `corrupt` error into `fallback`. */
export function ifDamaged<T>(fallback: T): (error: unknown) => T {
  return (error) => {
    if (!CodedError.is(error, "corrupt")) throw error;
    return fallback;
  };
}

/** Whether a record cannot be read because it is damaged, or because a newer version wrote it. */
export function isUnreadable(error: unknown): boolean {
  return CodedError.is(error, "corrupt") || CodedError.is(error, "failed_precondition");
}

export interface LostRecordsDeps {
  /** One line for each other node that has read a record of the path which the store no longer has. Default: there are no other nodes. */
  readonly lostRecords?: (path: string, signal: AbortSignal) => Promise<readonly string[]>;
}

/**
 * Call this before maintenance writes a record. The slot may be empty only because the store lost its record, which a node can re-upload as
 * long as the slot is not filled. Errors: `corrupt`.
 */
export async function checkNotLost(path: string, { lostRecords }: LostRecordsDeps, signal: AbortSignal): Promise<void> {
  if (!lostRecords) return;
  const [problem] = await lostRecords(path, signal);
  if (problem !== undefined) throw damageError("the store lost a record that another node has read", { relativePath: path, problem });
}
