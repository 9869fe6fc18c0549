import { CodedError } from "../../../base/index.ts";
import { defaultHead } from "../../../refs/index.ts";
import { type CallContext, type RequestOf, type ResponseOf, targetRepository } from "../../server/index.ts";
import { CallerConsistency } from "../caller-consistency.ts";
import { awaitCreation } from "../error-prefix.ts";
import type { ServicesDeps } from "../services-deps.ts";
import { poolName } from "./pool-name.ts";

/** CreateObjectPool: creates a pool with the branches and tags of its origin. In a cluster the pool is empty. */
export function createObjectPool(deps: Pick<ServicesDeps, "repositories" | "storageNames" | "clock">) {
  return async (request: RequestOf<"CreateObjectPool">, call: CallContext): Promise<ResponseOf<"CreateObjectPool">> => {
    if (!request.origin) throw new CodedError("invalid_argument", "no origin repository");
    const pool = poolName(request.objectPool, deps.storageNames);
    const origin = targetRepository(request.origin, deps.storageNames);
    const repositories = deps.repositories();
    if (repositories.objectPools.holdObjects)
      await awaitCreation("object pool", repositories.fork(origin, pool, {}, call.signal, call.caller));
    else {
      await using version = await repositories.open(origin, call.signal);
      const options = { objectFormat: version.objectFormat, head: defaultHead, headChosen: false };
      await awaitCreation("object pool", repositories.create(pool, options, call.signal, call.caller));
    }
    await new CallerConsistency(deps, call).changed(pool);
    return {};
  };
}
