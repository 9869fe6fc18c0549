import type { HasLocalBranchesRequest__Output } from "../../../proto/gen/gitaly/HasLocalBranchesRequest.ts";
import type { HasLocalBranchesResponse } from "../../../proto/gen/gitaly/HasLocalBranchesResponse.ts";
import { openForRead } from "../../../repository/index.ts";
import { type CallContext, targetRepository } from "../../server/index.ts";
import { hasBranches } from "../has-branches.ts";
import type { ServicesDeps } from "../services-deps.ts";

/** HasLocalBranches: whether the repository has any branch. */
export function hasLocalBranches(deps: Pick<ServicesDeps, "repositories" | "storageNames">) {
  return async (request: HasLocalBranchesRequest__Output, call: CallContext): Promise<HasLocalBranchesResponse> => {
    const name = targetRepository(request.repository, deps.storageNames);
    await using version = await openForRead(deps, name, call);
    return { value: hasBranches(version) };
  };
}
