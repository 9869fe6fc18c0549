import { CodedError } from "../../../base/index.ts";
import type { _gitaly_OptimizeRepositoryRequest_Strategy__Output as Strategy } from "../../../proto/gen/gitaly/OptimizeRepositoryRequest.ts";
import { type CallContext, type RequestOf, type ResponseOf, targetRepository } from "../../server/index.ts";
import type { ServicesDeps } from "../services-deps.ts";

/**
 * OptimizeRepository: repacks heuristically, or everything with the eager strategy. In a cluster, the node's housekeeping schedules the
 * heuristic work.
 */
export function optimizeRepository(deps: Pick<ServicesDeps, "repositories" | "storageNames">) {
  return async (request: RequestOf<"OptimizeRepository">, call: CallContext): Promise<ResponseOf<"OptimizeRepository">> => {
    const name = targetRepository(request.repository, deps.storageNames);
    await deps.repositories().optimize(name, { all: isEager(request.strategy) }, call.signal);
    return {};
  };
}

function isEager(strategy: Strategy): boolean {
  switch (strategy) {
    case "STRATEGY_UNSPECIFIED":
    case "STRATEGY_HEURISTICAL":
      return false;
    case "STRATEGY_EAGER":
      return true;
    case "STRATEGY_OFFLOADING":
      throw new CodedError("not_built_yet", "offloading feature not enabled");
    case "STRATEGY_REHYDRATION":
      throw new CodedError("invalid_argument", "offloading configuration missing sink URL");
    default:
      // The decoder keeps numbers that the .proto file does not define.
      throw new CodedError("invalid_argument", `unsupported optimization strategy ${String(strategy)}`);
  }
}
