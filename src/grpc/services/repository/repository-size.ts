import type { RepositorySizeRequest__Output } from "../../../proto/gen/gitaly/RepositorySizeRequest.ts";
import type { RepositorySizeResponse } from "../../../proto/gen/gitaly/RepositorySizeResponse.ts";
import { openForRead } from "../../../repository/index.ts";
import { type CallContext, targetRepository } from "../../server/index.ts";
import type { ServicesDeps } from "../services-deps.ts";

/** RepositorySize: the size in the store of everything that the newest generation names, in KiB, rounded down. */
export function repositorySize(deps: Pick<ServicesDeps, "repositories" | "storageNames">) {
  return async (request: RepositorySizeRequest__Output, call: CallContext): Promise<RepositorySizeResponse> => {
    const name = targetRepository(request.repository, deps.storageNames);
    await using version = await openForRead(deps, name, call);
    const { sizeBytes } = await version.info(call.signal);
    return { size: String(Math.floor(sizeBytes / 1024)) };
  };
}
