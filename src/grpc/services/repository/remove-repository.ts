import type { RemoveRepositoryRequest__Output } from "../../../proto/gen/gitaly/RemoveRepositoryRequest.ts";
import type { RemoveRepositoryResponse } from "../../../proto/gen/gitaly/RemoveRepositoryResponse.ts";
import { type CallContext, targetRepository } from "../../server/index.ts";
import { CallerConsistency } from "../caller-consistency.ts";
import type { ServicesDeps } from "../services-deps.ts";

/** RemoveRepository: removes a repository. Its name can be used again at once. */
export function removeRepository(deps: Pick<ServicesDeps, "repositories" | "clock" | "storageNames">) {
  return async (request: RemoveRepositoryRequest__Output, call: CallContext): Promise<RemoveRepositoryResponse> => {
    const name = targetRepository(request.repository, deps.storageNames);
    await deps.repositories().remove(name, call.signal, call.caller);
    await new CallerConsistency(deps, call).changed(name);
    return {};
  };
}
