import { type CallContext, type RequestOf, type ResponseOf, targetRepository } from "../../server/index.ts";
import type { ServicesDeps } from "../services-deps.ts";
import { bundleMessages } from "./bundle-messages.ts";

/** CreateBundle: all refs with their history, as a git bundle. */
export function createBundle(deps: Pick<ServicesDeps, "repositories" | "storageNames">) {
  return async function* (request: RequestOf<"CreateBundle">, call: CallContext): AsyncGenerator<ResponseOf<"CreateBundle">> {
    const name = targetRepository(request.repository, deps.storageNames);
    yield* bundleMessages(deps, name, undefined, call);
  };
}
