import type { CollectGarbageRequest__Output } from "../../../proto/gen/gitaly_gossip/v1/CollectGarbageRequest.ts";
import type { CollectGarbageResponse } from "../../../proto/gen/gitaly_gossip/v1/CollectGarbageResponse.ts";
import { type CallContext, targetRepository } from "../../server/index.ts";
import { generationsOf } from "../generations-of.ts";
import type { ServicesDeps } from "../services-deps.ts";

/** CollectGarbage: deletes what neither a repository nor its forks need any more. */
export function collectGarbage(deps: Pick<ServicesDeps, "repositories" | "storageNames">) {
  return async (request: CollectGarbageRequest__Output, call: CallContext): Promise<CollectGarbageResponse> => {
    const name = targetRepository(request.repository, deps.storageNames);
    return await generationsOf(deps).collect(name, { atOnce: request.atOnce }, call.signal, call.caller);
  };
}
