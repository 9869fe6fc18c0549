import type { DialBackRequest__Output } from "../../../proto/gen/gitaly_gossip/v1/DialBackRequest.ts";
import type { DialBackResponse } from "../../../proto/gen/gitaly_gossip/v1/DialBackResponse.ts";
import type { CallContext } from "../../server/index.ts";
import { nodeStarting } from "../node-starting.ts";
import type { ServicesDeps } from "../services-deps.ts";

/** DialBack: tests the network paths from this node to the caller's addresses. */
export function dialBack(deps: Pick<ServicesDeps, "probes">) {
  return async (request: DialBackRequest__Output, { signal }: Pick<CallContext, "signal">): Promise<DialBackResponse> => {
    const probes = deps.probes();
    if (!probes) throw nodeStarting();
    return await probes.dialBack(request, signal);
  };
}
