import { CodedError } from "../../base/index.ts";
import type { Remote } from "../../git/index.ts";

/** The remote that a request names in two of its parts. */
export function remoteOf(
  {
    url,
    httpAuthorizationHeader,
    resolvedAddress,
  }: { readonly url: string; readonly httpAuthorizationHeader: string; readonly resolvedAddress: string },
  { sshKey, knownHosts }: { readonly sshKey: string; readonly knownHosts: string },
): Remote {
  return { url, authorization: httpAuthorizationHeader, resolvedAddress, sshKey, knownHosts };
}

/** Waits for work with a remote. NOT_FOUND for a missing remote would tell GitLab that the local repository is missing. */
export async function withoutNotFound<T>(work: Promise<T>): Promise<T> {
  try {
    return await work;
  } catch (error) {
    throw CodedError.is(error, "not_found") ? new CodedError("failed_precondition", `the remote failed: ${error.message}`) : error;
  }
}
