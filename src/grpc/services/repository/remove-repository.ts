import { type CallContext, type RequestOf, type ResponseOf, targetRepository } from "../../server/index.ts";
import { CallerConsistency } from "../caller-consistency.ts";
import type { ServicesDeps } from "../services-deps.ts";

/** RemoveRepository: removes a repository. Its name can be used again at once. */
export function removeRepository(deps: Pick<ServicesDeps, "repositories" | "clock" | "storageNames">) {
  return async (request: RequestOf<"RemoveRepository">, call: CallContext): Promise<ResponseOf<"RemoveRepository">> => {
    const name = targetRepository(request.repository, deps.storageNames);
    await deps.repositories().remove(name, call.signal, call.caller);
    await new CallerConsistency(deps, call).changed(name);
    return {};
  };
}
