import { CodedError } from "../../../base/index.ts";
import type { WarmRepositoriesRequest__Output } from "../../../proto/gen/gitaly_gossip/v1/WarmRepositoriesRequest.ts";
import type { WarmRepositoriesResponse } from "../../../proto/gen/gitaly_gossip/v1/WarmRepositoriesResponse.ts";
import { type CallContext, targetRepository } from "../../server/index.ts";
import type { ServicesDeps } from "../services-deps.ts";

const maxRepositories = 10_000;

/** WarmRepositories: fetches repositories into this node's cache. */
export function warmRepositories(deps: Pick<ServicesDeps, "warm" | "storageNames">) {
  return async function* (request: WarmRepositoriesRequest__Output, call: CallContext): AsyncGenerator<WarmRepositoriesResponse> {
    const count = request.repositories.length;
    if (count < 1 || count > maxRepositories) {
      throw new CodedError("invalid_argument", `repositories must have 1 to ${maxRepositories} entries`, { count });
    }
    const paths = request.repositories.map((repository) => targetRepository(repository, deps.storageNames).relativePath);
    yield* deps.warm(paths, call.signal, { strictBudget: request.strictBudget });
  };
}
