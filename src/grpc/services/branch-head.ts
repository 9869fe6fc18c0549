import { type ByteString, CodedError } from "../../base/index.ts";
import { isRefName } from "../../refs/index.ts";

/**
 * The full ref name of a new repository's first branch. The default is `main`.
 *
 * Errors: `invalid_argument` if git would refuse the name.
 */
export function branchHead(branch: Uint8Array): ByteString {
  const name = Buffer.from(branch).toString("latin1") || "main";
  const head = `refs/heads/${name}`;
  if (name.startsWith("-") || name === "HEAD" || !isRefName(head)) {
    throw new CodedError("invalid_argument", "default_branch is not a valid branch name", { defaultBranch: name.slice(0, 200) });
  }
  return head;
}
