import type { CreateBundleRequest__Output } from "../../../proto/gen/gitaly/CreateBundleRequest.ts";
import type { CreateBundleResponse } from "../../../proto/gen/gitaly/CreateBundleResponse.ts";
import { type CallContext, targetRepository } from "../../server/index.ts";
import type { ServicesDeps } from "../services-deps.ts";
import { bundleMessages } from "./bundle-messages.ts";

/** CreateBundle: all refs with their history, as a git bundle. */
export function createBundle(deps: Pick<ServicesDeps, "repositories" | "storageNames">) {
  return async function* (request: CreateBundleRequest__Output, call: CallContext): AsyncGenerator<CreateBundleResponse> {
    const name = targetRepository(request.repository, deps.storageNames);
    yield* bundleMessages(deps, name, undefined, call);
  };
}
