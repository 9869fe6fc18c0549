import { CodedError } from "../../../base/index.ts";
import { type CallContext, type RequestOf, type ResponseOf, targetRepository } from "../../server/index.ts";
import { CallerConsistency } from "../caller-consistency.ts";
import type { ServicesDeps } from "../services-deps.ts";

/**
 * RemoveUnchangedRepository: removes a repository only if its refs are the expected ones. It is an RPC of its own because earlier releases
 * would ignore a new field of RemoveRepository.
 */
export function removeUnchangedRepository(deps: Pick<ServicesDeps, "repositories" | "clock" | "storageNames">) {
  return async (request: RequestOf<"RemoveUnchangedRepository">, call: CallContext): Promise<ResponseOf<"RemoveUnchangedRepository">> => {
    const name = targetRepository(request.repository, deps.storageNames);
    if (!/^[0-9a-f]{64}$/.test(request.refsDigest))
      throw new CodedError("invalid_argument", "refs_digest must be a SHA-256 in lowercase hex");
    await deps.repositories().remove(name, call.signal, call.caller, request.refsDigest);
    await new CallerConsistency(deps, call).changed(name);
    return {};
  };
}
