import type { RequestOf, ResponseOf } from "../../server/index.ts";
import type { ServicesDeps } from "../services-deps.ts";

/** Probe: reports this node's name and whether it can serve. A node that does not gossip yet reports only its name. */
export function probe(deps: Pick<ServicesDeps, "node" | "probes">) {
  return async (request: RequestOf<"Probe">): Promise<ResponseOf<"Probe">> => ({ ...deps.probes()?.probe(request), node: deps.node.name });
}
