import { CodedError } from "../../../base/index.ts";
import type { GetLFSPointersRequest__Output } from "../../../proto/gen/gitaly/GetLFSPointersRequest.ts";
import type { GetLFSPointersResponse } from "../../../proto/gen/gitaly/GetLFSPointersResponse.ts";
import { checkRevision } from "../../../refs/index.ts";
import { openForRead } from "../../../repository/index.ts";
import { type CallContext, targetRepository } from "../../server/index.ts";
import { byteStrings } from "../byte-strings.ts";
import type { ServicesDeps } from "../services-deps.ts";
import { lfsPointers } from "./lfs-pointers.ts";

/** GetLFSPointers: the LFS pointers among the given blobs. */
export function getLfsPointers(deps: Pick<ServicesDeps, "repositories" | "storageNames">) {
  return async function* (request: GetLFSPointersRequest__Output, call: CallContext): AsyncGenerator<GetLFSPointersResponse> {
    const name = targetRepository(request.repository, deps.storageNames);
    if (request.blobIds.length === 0) throw new CodedError("invalid_argument", "empty BlobIds");
    const blobs = (await byteStrings(request.blobIds, checkRevision)).map((oid) => ({ oid }));
    await using version = await openForRead(deps, name, call);
    for await (const pointers of lfsPointers(version, blobs, 0, call.signal)) yield { lfsPointers: pointers };
  };
}
