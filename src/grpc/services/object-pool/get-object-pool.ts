import type { GetObjectPoolRequest__Output } from "../../../proto/gen/gitaly/GetObjectPoolRequest.ts";
import type { GetObjectPoolResponse } from "../../../proto/gen/gitaly/GetObjectPoolResponse.ts";
import { type CallContext, targetRepository } from "../../server/index.ts";
import type { ServicesDeps } from "../services-deps.ts";

/** GetObjectPool: the pool of a repository, if it has one. */
export function getObjectPool(deps: Pick<ServicesDeps, "repositories" | "storageNames">) {
  return async (request: GetObjectPoolRequest__Output, call: CallContext): Promise<GetObjectPoolResponse> => {
    const name = targetRepository(request.repository, deps.storageNames);
    const repository = await deps.repositories().objectPools.poolOf(name, call.signal);
    return repository ? { objectPool: { repository } } : {};
  };
}
