import { CodedError } from "../../../base/index.ts";
import type { Remote } from "../../../git/index.ts";
import type { Remote__Output } from "../../../proto/gen/gitaly/Remote.ts";

/** Builds a remote from a request's remote parameters and SSH fields. */
export function remoteOf(
  { url, httpAuthorizationHeader, resolvedAddress }: Pick<Remote__Output, "url" | "httpAuthorizationHeader" | "resolvedAddress">,
  { sshKey, knownHosts }: { readonly sshKey: string; readonly knownHosts: string },
): Remote {
  return { url, authorization: httpAuthorizationHeader, resolvedAddress, sshKey, knownHosts };
}

/** Maps a remote's `not_found` to `failed_precondition`: GitLab would take NOT_FOUND to mean that the local repository is missing. */
export async function withoutNotFound<T>(work: Promise<T>): Promise<T> {
  try {
    return await work;
  } catch (error) {
    throw CodedError.is(error, "not_found") ? new CodedError("failed_precondition", `the remote failed: ${error.message}`) : error;
  }
}
