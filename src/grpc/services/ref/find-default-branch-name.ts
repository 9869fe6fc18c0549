import { openForRead } from "../../../repository/index.ts";
import { type CallContext, type RequestOf, type ResponseOf, targetRepository } from "../../server/index.ts";
import type { ServicesDeps } from "../services-deps.ts";
import { defaultBranch } from "./default-branch.ts";

/**
 * FindDefaultBranchName: with `head_only`, the branch that HEAD names, even if it does not exist. Otherwise an existing
 * branch, or an empty name.
 */
export function findDefaultBranchName(deps: Pick<ServicesDeps, "repositories" | "storageNames">) {
  return async (request: RequestOf<"FindDefaultBranchName">, call: CallContext): Promise<ResponseOf<"FindDefaultBranchName">> => {
    const name = targetRepository(request.repository, deps.storageNames);
    await using version = await openForRead(deps, name, call);
    const branch = request.headOnly ? version.head : defaultBranch(version);
    return { name: Buffer.from(branch ?? "", "latin1") };
  };
}
