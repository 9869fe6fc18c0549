import { type CallContext, type RequestOf, type ResponseOf, targetRepository } from "../../server/index.ts";
import { generationsOf } from "../generations-of.ts";
import type { ServicesDeps } from "../services-deps.ts";

/** CheckCopies: this node's part of another node's CheckRepository. */
export function checkCopies(deps: Pick<ServicesDeps, "repositories" | "storageNames">) {
  return async (request: RequestOf<"CheckCopies">, call: CallContext): Promise<ResponseOf<"CheckCopies">> => {
    const name = targetRepository(request.repository, deps.storageNames);
    const { problems, repairs, artifacts } = await generationsOf(deps).checkCopies(name, request, call.signal);
    return { problems: [...problems], repairs: [...repairs], artifacts: [...artifacts] };
  };
}
