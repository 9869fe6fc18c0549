import { CodedError } from "../../../base/index.ts";
import { createFromRemote } from "../../../repository/index.ts";
import { type CallContext, DetailedError, type RequestOf, type ResponseOf, targetRepository } from "../../server/index.ts";
import { CallerConsistency } from "../caller-consistency.ts";
import { programCallerOf } from "../caller-of.ts";
import { awaitCreation } from "../error-prefix.ts";
import type { ServicesDeps } from "../services-deps.ts";

/** CreateRepositoryFromURL: creates a repository as a clone of a remote one. */
export function createRepositoryFromUrl(deps: Pick<ServicesDeps, "repositories" | "openRemote" | "clock" | "storageNames">) {
  return async (request: RequestOf<"CreateRepositoryFromURL">, call: CallContext): Promise<ResponseOf<"CreateRepositoryFromURL">> => {
    const name = targetRepository(request.repository, deps.storageNames);
    const { url, httpAuthorizationHeader: authorization, resolvedAddress } = request;
    if (url === "") throw new CodedError("invalid_argument", "empty Url");
    const target = {
      repositories: deps.repositories(),
      openRemote: deps.openRemote,
      name,
      caller: programCallerOf(call, request.repository),
    };
    await awaitCreation("repository", createFromRemote(target, { url, authorization, resolvedAddress }, request, call.signal)).catch(
      (error: unknown) => {
        if (!CodedError.is(error, "not_found")) throw error;
        const detail = { type: "gitaly.CreateRepositoryFromURLError", message: { remoteNotFound: {} } };
        throw new DetailedError("not_found", `creating repository: cloning repository: ${error.message}`, detail);
      },
    );
    await new CallerConsistency(deps, call).changed(name);
    return {};
  };
}
