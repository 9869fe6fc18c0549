import { openForRead } from "../../../repository/index.ts";
import { type CallContext, type RequestOf, type ResponseOf, targetRepository } from "../../server/index.ts";
import { hasBranches } from "../has-branches.ts";
import type { ServicesDeps } from "../services-deps.ts";

/** HasLocalBranches: whether the repository has any branch. */
export function hasLocalBranches(deps: Pick<ServicesDeps, "repositories" | "storageNames">) {
  return async (request: RequestOf<"HasLocalBranches">, call: CallContext): Promise<ResponseOf<"HasLocalBranches">> => {
    const name = targetRepository(request.repository, deps.storageNames);
    await using version = await openForRead(deps, name, call);
    return { value: hasBranches(version) };
  };
}
