import type { RecallLeaseRequest__Output } from "../../../proto/gen/gitaly_gossip/v1/RecallLeaseRequest.ts";
import type { RecallLeaseResponse } from "../../../proto/gen/gitaly_gossip/v1/RecallLeaseResponse.ts";
import type { ServicesDeps } from "../services-deps.ts";

/** RecallLease: responds from memory, since a write on another node waits for it. */
export function recallLease(deps: Pick<ServicesDeps, "leases">) {
  return async ({ leaseId, relativePath: path, generation }: RecallLeaseRequest__Output): Promise<RecallLeaseResponse> => ({
    confirmed: deps.leases()?.confirmRecall({ leaseId, path, n: Number(generation) }) === true,
  });
}
