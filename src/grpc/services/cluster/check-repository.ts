import type { CheckResult } from "../../../repository/index.ts";
import { type CallContext, type RequestOf, type ResponseOf, targetRepository } from "../../server/index.ts";
import { generationsOf } from "../generations-of.ts";
import type { ServicesDeps } from "../services-deps.ts";

const maxProblems = 1000;

/** CheckRepository: verifies a repository's data in the store and on this node. */
export function checkRepository(deps: Pick<ServicesDeps, "repositories" | "storageNames">) {
  return async (request: RequestOf<"CheckRepository">, call: CallContext): Promise<ResponseOf<"CheckRepository">> => {
    const name = targetRepository(request.repository, deps.storageNames);
    return checkMessage(await generationsOf(deps).check(name, request, call.signal, call.caller));
  };
}

export function checkMessage({ problems, repairs, ...counts }: CheckResult): ResponseOf<"CheckRepository"> {
  return { ...counts, problems: problems.slice(0, maxProblems), repairs: repairs.slice(0, maxProblems) };
}
