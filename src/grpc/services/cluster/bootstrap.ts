import { CodedError } from "../../../base/index.ts";
import type { CallContext, RequestOf, ResponseOf } from "../../server/index.ts";
import type { ServicesDeps } from "../services-deps.ts";

/** Bootstrap: sends a joining node the cluster's storage settings. */
export function bootstrap(deps: Pick<ServicesDeps, "bootstrap" | "view">) {
  return async (request: RequestOf<"Bootstrap">, call: CallContext): Promise<ResponseOf<"Bootstrap">> => {
    const response = await deps.bootstrap(request.storeProbe, call.signal);
    if (!response) throw new CodedError("node_unavailable", "the node is still starting", {}, { retryAfterMs: 1000 });
    // Members re-resolve their join addresses periodically.
    const isMember = deps.view().members.some(({ name, status }) => name === request.node && status === "ready");
    call.logger[isMember || request.storeProbe !== "" ? "debug" : "info"]("sent the cluster's settings to a joining node", {
      joiner: request.node.slice(0, 128),
    });
    return response;
  };
}
