import { CodedError } from "../../../base/index.ts";
import type { CallContext, RequestOf, ResponseOf } from "../../server/index.ts";
import type { ServicesDeps } from "../services-deps.ts";

/** FindRemoteRepository: whether a URL points at a repository with a HEAD. */
export function findRemoteRepository(deps: Pick<ServicesDeps, "openRemote">) {
  return async (
    { remote: url, resolvedAddress }: RequestOf<"FindRemoteRepository">,
    { signal }: CallContext,
  ): Promise<ResponseOf<"FindRemoteRepository">> => {
    if (url === "") throw new CodedError("invalid_argument", "empty remote can't be checked.");
    await using session = await deps.openRemote({ url, resolvedAddress }, { objectFormat: "sha1" }, signal);
    try {
      return { exists: (await session.list({ headOnly: true }, signal)).refs.has("HEAD") };
    } catch (error) {
      if (!CodedError.is(error, "not_found") && !CodedError.is(error, "failed_precondition")) throw error;
      return { exists: false };
    }
  };
}
