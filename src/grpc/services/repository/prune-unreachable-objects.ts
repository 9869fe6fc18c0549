import { CodedError } from "../../../base/index.ts";
import { isObjectPool } from "../../../repository/index.ts";
import { type CallContext, type RequestOf, type ResponseOf, targetRepository } from "../../server/index.ts";
import type { ServicesDeps } from "../services-deps.ts";

/** PruneUnreachableObjects: prunes unreachable objects, except recent ones. */
export function pruneUnreachableObjects(deps: Pick<ServicesDeps, "repositories" | "storageNames">) {
  return async (request: RequestOf<"PruneUnreachableObjects">, call: CallContext): Promise<ResponseOf<"PruneUnreachableObjects">> => {
    const name = targetRepository(request.repository, deps.storageNames);
    // Members may need any object of their pool.
    if (isObjectPool(name)) throw new CodedError("invalid_argument", "pruning objects for object pool");
    await deps.repositories().prune(name, call.signal, call.caller);
    return {};
  };
}
