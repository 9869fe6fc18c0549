import { CodedError } from "../../base/index.ts";
import type { CreateForkRequest__Output } from "../../proto/gen/gitaly/CreateForkRequest.ts";
import type { CreateForkResponse } from "../../proto/gen/gitaly/CreateForkResponse.ts";
import { type CallContext, targetRepository } from "../../rpc/index.ts";
import { CallerConsistency } from "../caller-consistency.ts";
import { callerOf } from "../caller-of.ts";
import { expiryOf } from "../expiry.ts";
import { creating } from "../named-step.ts";
import type { ServicesDeps } from "../services-deps.ts";

/** CreateFork: creates a repository with the branches and tags of another one. */
export function createFork(deps: Pick<ServicesDeps, "repositories" | "clock" | "storageNames">) {
  return async (request: CreateForkRequest__Output, call: CallContext): Promise<CreateForkResponse> => {
    const target = targetRepository(request.repository, deps.storageNames);
    if (!request.sourceRepository) throw new CodedError("invalid_argument", "source_repository is not set");
    const source = targetRepository(request.sourceRepository, deps.storageNames);
    const branch = request.revision.toString("latin1");
    if (branch !== "" && !branch.startsWith("refs/heads/")) {
      throw new CodedError("invalid_argument", "creating fork: reference is not a branch; name one as refs/heads/NAME", {
        revision: branch.slice(0, 200),
      });
    }
    const options = { ...(branch === "" ? {} : { branch }), ...expiryOf(call, deps.clock) };
    await creating("fork", deps.repositories.value.fork(source, target, options, call.signal, callerOf(call))).catch((error: unknown) => {
      if (!CodedError.is(error, "repository_not_found")) throw error;
      // The caller named two repositories.
      throw new CodedError("repository_not_found", "the repository to fork was not found", { relativePath: source.relativePath });
    });
    await new CallerConsistency(deps, call).changed(target);
    return {};
  };
}
