import { CodedError } from "../../../base/index.ts";
import type { FindMissingLfsObjectsRequest__Output } from "../../../proto/gen/gitaly_gossip/v1/FindMissingLfsObjectsRequest.ts";
import type { FindMissingLfsObjectsResponse } from "../../../proto/gen/gitaly_gossip/v1/FindMissingLfsObjectsResponse.ts";
import { type CallContext, targetRepository } from "../../server/index.ts";
import type { ServicesDeps } from "../services-deps.ts";
import { checkLfsOid } from "./check-lfs-oid.ts";

const maxOids = 1000;

/** FindMissingLfsObjects: those of some LFS objects that a repository lacks. */
export function findMissingLfsObjects(deps: Pick<ServicesDeps, "lfs" | "storageNames">) {
  return async (request: FindMissingLfsObjectsRequest__Output, call: CallContext): Promise<FindMissingLfsObjectsResponse> => {
    const name = targetRepository(request.repository, deps.storageNames);
    if (request.oids.length > maxOids) throw new CodedError("invalid_argument", `a request may have at most ${maxOids} oids`);
    return { oids: [...(await deps.lfs().missing(name, request.oids.map(checkLfsOid), call.signal))] };
  };
}
