import { type CallContext, type RequestOf, type ResponseOf, targetRepository } from "../../server/index.ts";
import type { ServicesDeps } from "../services-deps.ts";
import { checkPoolFor, poolName } from "./pool-name.ts";

/** LinkRepositoryToObjectPool: makes a repository a member of a pool. */
export function linkRepositoryToObjectPool(deps: Pick<ServicesDeps, "repositories" | "storageNames">) {
  return async (request: RequestOf<"LinkRepositoryToObjectPool">, call: CallContext): Promise<ResponseOf<"LinkRepositoryToObjectPool">> => {
    const name = targetRepository(request.repository, deps.storageNames);
    const pool = poolName(request.objectPool, deps.storageNames);
    await checkPoolFor(deps.repositories(), pool, name, call.signal);
    await deps.repositories().objectPools.link(name, pool, call.signal, call.caller);
    return {};
  };
}
