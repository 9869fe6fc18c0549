import { CodedError } from "../../../base/index.ts";
import { type CallContext, type RequestOf, type ResponseOf, targetRepository } from "../../server/index.ts";
import type { ServicesDeps } from "../services-deps.ts";
import { checkLfsOid } from "./check-lfs-oid.ts";

const maxOids = 1000;

/** FindMissingLfsObjects: those of some LFS objects that a repository lacks. */
export function findMissingLfsObjects(deps: Pick<ServicesDeps, "lfs" | "storageNames">) {
  return async (request: RequestOf<"FindMissingLfsObjects">, call: CallContext): Promise<ResponseOf<"FindMissingLfsObjects">> => {
    const name = targetRepository(request.repository, deps.storageNames);
    if (request.oids.length > maxOids) throw new CodedError("invalid_argument", `a request may have at most ${maxOids} oids`);
    return { oids: [...(await deps.lfs().missing(name, request.oids.map(checkLfsOid), call.signal))] };
  };
}
