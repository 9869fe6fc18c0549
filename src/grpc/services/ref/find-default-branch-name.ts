import type { FindDefaultBranchNameRequest__Output } from "../../../proto/gen/gitaly/FindDefaultBranchNameRequest.ts";
import type { FindDefaultBranchNameResponse } from "../../../proto/gen/gitaly/FindDefaultBranchNameResponse.ts";
import { openForRead } from "../../../repository/index.ts";
import { type CallContext, targetRepository } from "../../server/index.ts";
import type { ServicesDeps } from "../services-deps.ts";
import { defaultBranch } from "./default-branch.ts";

/**
 * FindDefaultBranchName: with `head_only`, the branch that HEAD names, even if it does not exist. Otherwise an existing
 * branch, or an empty name.
 */
export function findDefaultBranchName(deps: Pick<ServicesDeps, "repositories" | "storageNames">) {
  return async (request: FindDefaultBranchNameRequest__Output, call: CallContext): Promise<FindDefaultBranchNameResponse> => {
    const name = targetRepository(request.repository, deps.storageNames);
    await using version = await openForRead(deps, name, call);
    const branch = request.headOnly ? version.head : defaultBranch(version);
    return { name: Buffer.from(branch ?? "", "latin1") };
  };
}
