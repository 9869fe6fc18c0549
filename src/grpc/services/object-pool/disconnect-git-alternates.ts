import type { DisconnectGitAlternatesRequest__Output } from "../../../proto/gen/gitaly/DisconnectGitAlternatesRequest.ts";
import type { DisconnectGitAlternatesResponse } from "../../../proto/gen/gitaly/DisconnectGitAlternatesResponse.ts";
import { type CallContext, targetRepository } from "../../server/index.ts";
import type { ServicesDeps } from "../services-deps.ts";

/** DisconnectGitAlternates: makes a repository independent of its pool, if it has one. */
export function disconnectGitAlternates(deps: Pick<ServicesDeps, "repositories" | "storageNames">) {
  return async (request: DisconnectGitAlternatesRequest__Output, call: CallContext): Promise<DisconnectGitAlternatesResponse> => {
    const name = targetRepository(request.repository, deps.storageNames);
    await deps.repositories().objectPools.unlink(name, call.signal, call.caller);
    return {};
  };
}
