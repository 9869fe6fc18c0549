import { listReachable } from "../../../operations/read/index.ts";
import { openForRead } from "../../../repository/index.ts";
import { type CallContext, type RequestOf, type ResponseOf, targetRepository } from "../../server/index.ts";
import type { ServicesDeps } from "../services-deps.ts";
import { checkListRevisions } from "./check-list-revisions.ts";
import { lfsPointers, maxLfsPointerBytes } from "./lfs-pointers.ts";

/** ListLFSPointers: the LFS pointers reachable from the revisions. */
export function listLfsPointers(deps: Pick<ServicesDeps, "repositories" | "storageNames">) {
  return async function* (request: RequestOf<"ListLFSPointers">, call: CallContext): AsyncGenerator<ResponseOf<"ListLFSPointers">> {
    const name = targetRepository(request.repository, deps.storageNames);
    const revisions = await checkListRevisions(request.revisions);
    await using version = await openForRead(deps, name, call);
    const small = listReachable(version, revisions, { type: "blob", belowBytes: maxLfsPointerBytes + 1 }, call.signal);
    for await (const pointers of lfsPointers(version, small, request.limit, call.signal)) yield { lfsPointers: pointers };
  };
}
