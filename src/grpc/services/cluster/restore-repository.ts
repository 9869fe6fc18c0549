import { CodedError } from "../../../base/index.ts";
import type { RestoreRepositoryRequest__Output } from "../../../proto/gen/gitaly_gossip/v1/RestoreRepositoryRequest.ts";
import type { RestoreRepositoryResponse } from "../../../proto/gen/gitaly_gossip/v1/RestoreRepositoryResponse.ts";
import { type CallContext, targetRepository } from "../../server/index.ts";
import { CallerConsistency } from "../caller-consistency.ts";
import { generationsOf } from "../generations-of.ts";
import type { ServicesDeps } from "../services-deps.ts";

/** RestoreRepository: resets a repository's refs to those of an earlier generation. */
export function restoreRepository(deps: Pick<ServicesDeps, "repositories" | "storageNames" | "clock">) {
  return async (request: RestoreRepositoryRequest__Output, call: CallContext): Promise<RestoreRepositoryResponse> => {
    const name = targetRepository(request.repository, deps.storageNames);
    const { generation } = await generationsOf(deps).restore(name, { generation: wantedGeneration(request) }, call.signal, call.caller);
    await new CallerConsistency(deps, call).changed(name);
    return { generation };
  };
}

/** Errors: `invalid_argument`. */
export function wantedGeneration(request: { readonly generation: string }): number {
  const wanted = Number(request.generation);
  if (!Number.isSafeInteger(wanted) || wanted < 1) throw new CodedError("invalid_argument", "generation is not set");
  return wanted;
}
