import { explainOwners } from "../../../routing/index.ts";
import { type RequestOf, type ResponseOf, targetRepository } from "../../server/index.ts";
import type { ServicesDeps } from "../services-deps.ts";

/**
 * Route: the owners of a repository in order, and the figures behind that order. The repository need not exist. The
 * call ignores `gitaly-replicas`, which only affects routed calls.
 */
export function route(deps: Pick<ServicesDeps, "routingView" | "placementOf" | "storageNames">) {
  return async (request: RequestOf<"Route">): Promise<ResponseOf<"Route">> => {
    const name = targetRepository(request.repository, deps.storageNames);
    const { members, ring } = deps.routingView("grpc");
    const placement = deps.placementOf(name.relativePath);
    const { keyHash, owners, replicas, usualReplicas } = explainOwners(ring, name, placement);
    const byName = new Map(members.map((member) => [member.name, member]));
    return {
      owners: owners.map(({ name, weight, cost, siteHash }) => {
        const member = byName.get(name);
        return {
          name,
          grpcAddress: member?.grpcAddress ?? "",
          httpUrl: member?.httpUrl ?? "",
          zone: member?.zone ?? "",
          weight,
          siteHash: hex64(siteHash),
          cost,
        };
      }),
      replicas,
      usualReplicas,
      zone: placement.zone,
      zonePinned: placement.pinned,
      ringFingerprint: ring.fingerprint,
      repositoryHash: hex64(keyHash),
    };
  };
}

function hex64(value: bigint): string {
  return value.toString(16).padStart(16, "0");
}
