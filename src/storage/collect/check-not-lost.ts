import { damageError } from "../records/damage-error.ts";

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
