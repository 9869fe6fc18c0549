import { CodedError } from "../../../base/index.ts";
import type { CallContext, RequestOf, ResponseOf } from "../../server/index.ts";
import { CallerConsistency } from "../caller-consistency.ts";
import type { ServicesDeps } from "../services-deps.ts";
import { poolName } from "./pool-name.ts";

/** DeleteObjectPool: removes a pool, if it exists. */
export function deleteObjectPool(deps: Pick<ServicesDeps, "repositories" | "storageNames" | "clock">) {
  return async (request: RequestOf<"DeleteObjectPool">, call: CallContext): Promise<ResponseOf<"DeleteObjectPool">> => {
    const pool = poolName(request.objectPool, deps.storageNames);
    await deps
      .repositories()
      .remove(pool, call.signal, call.caller)
      .catch((error: unknown) => {
        if (!CodedError.is(error, "repository_not_found")) throw error;
      });
    await new CallerConsistency(deps, call).changed(pool);
    return {};
  };
}
