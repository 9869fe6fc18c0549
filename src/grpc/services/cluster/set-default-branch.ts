import { CodedError } from "../../../base/index.ts";
import { type CallContext, type RequestOf, type ResponseOf, targetRepository } from "../../server/index.ts";
import { branchHead } from "../branch-head.ts";
import { CallerConsistency } from "../caller-consistency.ts";
import type { ServicesDeps } from "../services-deps.ts";

/** SetDefaultBranch: changes the branch that HEAD names. The branch need not exist. */
export function setDefaultBranch(deps: Pick<ServicesDeps, "repositories" | "clock" | "storageNames">) {
  return async (request: RequestOf<"SetDefaultBranch">, call: CallContext): Promise<ResponseOf<"SetDefaultBranch">> => {
    const name = targetRepository(request.repository, deps.storageNames);
    if (request.defaultBranch.length === 0) throw new CodedError("invalid_argument", "default_branch is not set");
    const head = branchHead(request.defaultBranch);
    await deps.repositories().setHead(name, head, call.signal, call.caller);
    await using version = await deps.repositories().open(name, call.signal);
    const exists = version.refs.get(head) !== undefined;
    await new CallerConsistency(deps, call).changed(name);
    return { exists };
  };
}
