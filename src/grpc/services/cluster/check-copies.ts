import type { CheckCopiesRequest__Output } from "../../../proto/gen/gitaly_gossip/v1/CheckCopiesRequest.ts";
import type { CheckCopiesResponse } from "../../../proto/gen/gitaly_gossip/v1/CheckCopiesResponse.ts";
import { type CallContext, targetRepository } from "../../server/index.ts";
import { generationsOf } from "../generations-of.ts";
import type { ServicesDeps } from "../services-deps.ts";

/** CheckCopies: this node's part of another node's CheckRepository. */
export function checkCopies(deps: Pick<ServicesDeps, "repositories" | "storageNames">) {
  return async (request: CheckCopiesRequest__Output, call: CallContext): Promise<CheckCopiesResponse> => {
    const name = targetRepository(request.repository, deps.storageNames);
    const { problems, repairs, artifacts } = await generationsOf(deps).checkCopies(name, request, call.signal);
    return { problems: [...problems], repairs: [...repairs], artifacts: [...artifacts] };
  };
}
