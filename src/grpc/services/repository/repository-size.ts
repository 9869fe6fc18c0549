import { openForRead } from "../../../repository/index.ts";
import { type CallContext, type RequestOf, type ResponseOf, targetRepository } from "../../server/index.ts";
import type { ServicesDeps } from "../services-deps.ts";

/** RepositorySize: the size in the store of everything that the newest generation names, in KiB, rounded down. */
export function repositorySize(deps: Pick<ServicesDeps, "repositories" | "storageNames">) {
  return async (request: RequestOf<"RepositorySize">, call: CallContext): Promise<ResponseOf<"RepositorySize">> => {
    const name = targetRepository(request.repository, deps.storageNames);
    await using version = await openForRead(deps, name, call);
    const { sizeBytes } = await version.info(call.signal);
    return { size: String(Math.floor(sizeBytes / 1024)) };
  };
}
