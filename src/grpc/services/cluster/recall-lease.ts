import type { RequestOf, ResponseOf } from "../../server/index.ts";
import type { ServicesDeps } from "../services-deps.ts";

/** RecallLease: responds from memory, since a write on another node waits for it. */
export function recallLease(deps: Pick<ServicesDeps, "leases">) {
  return async ({ leaseId, relativePath: path, generation }: RequestOf<"RecallLease">): Promise<ResponseOf<"RecallLease">> => ({
    confirmed: deps.leases()?.confirmRecall({ leaseId, path, n: Number(generation) }) === true,
  });
}
