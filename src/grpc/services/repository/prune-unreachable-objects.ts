import { CodedError } from "../../../base/index.ts";
import type { PruneUnreachableObjectsRequest__Output } from "../../../proto/gen/gitaly/PruneUnreachableObjectsRequest.ts";
import type { PruneUnreachableObjectsResponse } from "../../../proto/gen/gitaly/PruneUnreachableObjectsResponse.ts";
import { isObjectPool } from "../../../repository/index.ts";
import { type CallContext, targetRepository } from "../../server/index.ts";
import type { ServicesDeps } from "../services-deps.ts";

/** PruneUnreachableObjects: prunes unreachable objects, except recent ones. */
export function pruneUnreachableObjects(deps: Pick<ServicesDeps, "repositories" | "storageNames">) {
  return async (request: PruneUnreachableObjectsRequest__Output, call: CallContext): Promise<PruneUnreachableObjectsResponse> => {
    const name = targetRepository(request.repository, deps.storageNames);
    // Members may need any object of their pool.
    if (isObjectPool(name)) throw new CodedError("invalid_argument", "pruning objects for object pool");
    await deps.repositories().prune(name, call.signal, call.caller);
    return {};
  };
}
