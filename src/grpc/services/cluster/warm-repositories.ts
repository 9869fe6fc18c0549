import { CodedError } from "../../../base/index.ts";
import { type CallContext, type RequestOf, type ResponseOf, targetRepository } from "../../server/index.ts";
import type { ServicesDeps } from "../services-deps.ts";

const maxRepositories = 10_000;

/** WarmRepositories: fetches repositories into this node's cache. */
export function warmRepositories(deps: Pick<ServicesDeps, "warm" | "storageNames">) {
  return async function* (request: RequestOf<"WarmRepositories">, call: CallContext): AsyncGenerator<ResponseOf<"WarmRepositories">> {
    const count = request.repositories.length;
    if (count < 1 || count > maxRepositories) {
      throw new CodedError("invalid_argument", `repositories must have 1 to ${maxRepositories} entries`, { count });
    }
    const paths = request.repositories.map((repository) => targetRepository(repository, deps.storageNames).relativePath);
    yield* deps.warm(paths, call.signal, { strictBudget: request.strictBudget });
  };
}
