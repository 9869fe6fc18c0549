import type { ProbeRequest__Output } from "../../../proto/gen/gitaly_gossip/v1/ProbeRequest.ts";
import type { ProbeResponse } from "../../../proto/gen/gitaly_gossip/v1/ProbeResponse.ts";
import type { ServicesDeps } from "../services-deps.ts";

/** Probe: reports this node's name and whether it can serve. A node that does not gossip yet reports only its name. */
export function probe(deps: Pick<ServicesDeps, "node" | "probes">) {
  return async (request: ProbeRequest__Output): Promise<ProbeResponse> => ({ ...deps.probes()?.probe(request), node: deps.node.name });
}
