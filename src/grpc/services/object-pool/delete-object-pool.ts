import { CodedError } from "../../../base/index.ts";
import type { DeleteObjectPoolRequest__Output } from "../../../proto/gen/gitaly/DeleteObjectPoolRequest.ts";
import type { DeleteObjectPoolResponse } from "../../../proto/gen/gitaly/DeleteObjectPoolResponse.ts";
import type { CallContext } from "../../server/index.ts";
import { CallerConsistency } from "../caller-consistency.ts";
import type { ServicesDeps } from "../services-deps.ts";
import { poolName } from "./pool-name.ts";

/** DeleteObjectPool: removes a pool, if it exists. */
export function deleteObjectPool(deps: Pick<ServicesDeps, "repositories" | "storageNames" | "clock">) {
  return async (request: DeleteObjectPoolRequest__Output, call: CallContext): Promise<DeleteObjectPoolResponse> => {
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
