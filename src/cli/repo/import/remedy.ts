import { CodedError } from "../../../base/index.ts";

/** The error for a pack that the node has rejected as a whole, from the node's reason. */
export function packRejected(reason: string): CodedError {
  const finding = /^object [0-9a-f]+: (\w+): /.exec(reason)?.[1];
  const remedy =
    finding === undefined ? "" : `; to accept this history, set receive.fsck.${finding} to "ignore" in [[git.config]] on all nodes`;
  return new CodedError("failed_precondition", `the node rejects the objects: ${reason}${remedy}`);
}

/** Adds the remedy to the failure of a git command that reads the objects of a source. Other errors are returned unchanged. */
export function toSourceError(error: unknown): unknown {
  if (!CodedError.is(error, "git_failed") || !/^(?:fatal|error): /.test(`${error.fields["reason"]}`)) return error;
  const message = "the source lacks objects or is damaged; repair it (see git fsck), or clone it again without --filter";
  return new CodedError("git_failed", message, error.fields);
}
