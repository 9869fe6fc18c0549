import { type CallContext, type RequestOf, type ResponseOf, targetRepository } from "../../server/index.ts";
import type { ServicesDeps } from "../services-deps.ts";

/** DisconnectGitAlternates: makes a repository independent of its pool, if it has one. */
export function disconnectGitAlternates(deps: Pick<ServicesDeps, "repositories" | "storageNames">) {
  return async (request: RequestOf<"DisconnectGitAlternates">, call: CallContext): Promise<ResponseOf<"DisconnectGitAlternates">> => {
    const name = targetRepository(request.repository, deps.storageNames);
    await deps.repositories().objectPools.unlink(name, call.signal, call.caller);
    return {};
  };
}
