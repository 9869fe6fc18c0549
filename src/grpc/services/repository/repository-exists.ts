import { type CallContext, type RequestOf, type ResponseOf, targetRepository } from "../../server/index.ts";
import type { ServicesDeps } from "../services-deps.ts";

/** RepositoryExists: queries the store, so the response is current. */
export function repositoryExists(deps: Pick<ServicesDeps, "repositories" | "storageNames">) {
  return async (request: RequestOf<"RepositoryExists">, call: CallContext): Promise<ResponseOf<"RepositoryExists">> => {
    const name = targetRepository(request.repository, deps.storageNames);
    return { exists: await deps.repositories().exists(name, call.signal) };
  };
}
