import type { CheckRepositoryRequest__Output } from "../../../proto/gen/gitaly_gossip/v1/CheckRepositoryRequest.ts";
import type { CheckRepositoryResponse } from "../../../proto/gen/gitaly_gossip/v1/CheckRepositoryResponse.ts";
import { type CallContext, targetRepository } from "../../server/index.ts";
import { generationsOf } from "../generations-of.ts";
import type { ServicesDeps } from "../services-deps.ts";

const maxProblems = 1000;

/** CheckRepository: verifies a repository's data in the store and on this node. */
export function checkRepository(deps: Pick<ServicesDeps, "repositories" | "storageNames">) {
  return async (request: CheckRepositoryRequest__Output, call: CallContext): Promise<CheckRepositoryResponse> => {
    const name = targetRepository(request.repository, deps.storageNames);
    const { problems, repairs, ...counts } = await generationsOf(deps).check(name, request, call.signal, call.caller);
    return { ...counts, problems: problems.slice(0, maxProblems), repairs: repairs.slice(0, maxProblems) };
  };
}
