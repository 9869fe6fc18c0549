import type { RepositoryExistsRequest__Output } from "../../../proto/gen/gitaly/RepositoryExistsRequest.ts";
import type { RepositoryExistsResponse } from "../../../proto/gen/gitaly/RepositoryExistsResponse.ts";
import { type CallContext, targetRepository } from "../../server/index.ts";
import type { ServicesDeps } from "../services-deps.ts";

/** RepositoryExists: queries the store, so the response is current. */
export function repositoryExists(deps: Pick<ServicesDeps, "repositories" | "storageNames">) {
  return async (request: RepositoryExistsRequest__Output, call: CallContext): Promise<RepositoryExistsResponse> => {
    const name = targetRepository(request.repository, deps.storageNames);
    return { exists: await deps.repositories().exists(name, call.signal) };
  };
}
