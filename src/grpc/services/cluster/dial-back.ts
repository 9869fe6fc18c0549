import type { CallContext, RequestOf, ResponseOf } from "../../server/index.ts";
import { nodeStarting } from "../node-starting.ts";
import type { ServicesDeps } from "../services-deps.ts";

/** DialBack: tests the network paths from this node to the caller's addresses. */
export function dialBack(deps: Pick<ServicesDeps, "probes">) {
  return async (request: RequestOf<"DialBack">, { signal }: Pick<CallContext, "signal">): Promise<ResponseOf<"DialBack">> => {
    const probes = deps.probes();
    if (!probes) throw nodeStarting();
    return await probes.dialBack(request, signal);
  };
}
