import { type CallContext, type RequestOf, type ResponseOf, targetRepository } from "../../server/index.ts";
import type { ServicesDeps } from "../services-deps.ts";

/** GetObjectPool: the pool of a repository, if it has one. */
export function getObjectPool(deps: Pick<ServicesDeps, "repositories" | "storageNames">) {
  return async (request: RequestOf<"GetObjectPool">, call: CallContext): Promise<ResponseOf<"GetObjectPool">> => {
    const name = targetRepository(request.repository, deps.storageNames);
    const repository = await deps.repositories().objectPools.poolOf(name, call.signal);
    return repository ? { objectPool: { repository } } : {};
  };
}
