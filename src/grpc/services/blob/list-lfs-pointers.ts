import { listReachable } from "../../../operations/read/index.ts";
import type { ListLFSPointersRequest__Output } from "../../../proto/gen/gitaly/ListLFSPointersRequest.ts";
import type { ListLFSPointersResponse } from "../../../proto/gen/gitaly/ListLFSPointersResponse.ts";
import { openForRead } from "../../../repository/index.ts";
import { type CallContext, targetRepository } from "../../server/index.ts";
import type { ServicesDeps } from "../services-deps.ts";
import { checkListRevisions } from "./check-list-revisions.ts";
import { maxLfsPointerBytes } from "./gitaly-lfs-pointer.ts";
import { lfsPointers } from "./lfs-pointers.ts";

/** ListLFSPointers: the LFS pointers reachable from the revisions. */
export function listLfsPointers(deps: Pick<ServicesDeps, "repositories" | "storageNames">) {
  return async function* (request: ListLFSPointersRequest__Output, call: CallContext): AsyncGenerator<ListLFSPointersResponse> {
    const name = targetRepository(request.repository, deps.storageNames);
    const revisions = await checkListRevisions(request.revisions);
    await using version = await openForRead(deps, name, call);
    const small = listReachable(version, revisions, { type: "blob", belowBytes: maxLfsPointerBytes + 1 }, call.signal);
    for await (const pointers of lfsPointers(version, small, request.limit, call.signal)) yield { lfsPointers: pointers };
  };
}
