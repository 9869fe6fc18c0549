import { type CallContext, type RequestOf, type ResponseOf, targetRepository } from "../../server/index.ts";
import { generationsOf } from "../generations-of.ts";
import type { ServicesDeps } from "../services-deps.ts";

/** CollectGarbage: deletes what neither a repository nor its forks need any more. */
export function collectGarbage(deps: Pick<ServicesDeps, "repositories" | "storageNames">) {
  return async (request: RequestOf<"CollectGarbage">, call: CallContext): Promise<ResponseOf<"CollectGarbage">> => {
    const name = targetRepository(request.repository, deps.storageNames);
    return await generationsOf(deps).collect(name, { atOnce: request.atOnce }, call.signal, call.caller);
  };
}
