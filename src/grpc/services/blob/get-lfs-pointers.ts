import { CodedError } from "../../../base/index.ts";
import { checkRevision } from "../../../refs/index.ts";
import { openForRead } from "../../../repository/index.ts";
import { type CallContext, type RequestOf, type ResponseOf, targetRepository } from "../../server/index.ts";
import { byteStrings } from "../byte-strings.ts";
import type { ServicesDeps } from "../services-deps.ts";
import { lfsPointers } from "./lfs-pointers.ts";

/** GetLFSPointers: the LFS pointers among the given blobs. */
export function getLfsPointers(deps: Pick<ServicesDeps, "repositories" | "storageNames">) {
  return async function* (request: RequestOf<"GetLFSPointers">, call: CallContext): AsyncGenerator<ResponseOf<"GetLFSPointers">> {
    const name = targetRepository(request.repository, deps.storageNames);
    if (request.blobIds.length === 0) throw new CodedError("invalid_argument", "empty BlobIds");
    const blobs = (await byteStrings(request.blobIds, checkRevision)).map((oid) => ({ oid }));
    await using version = await openForRead(deps, name, call);
    for await (const pointers of lfsPointers(version, blobs, 0, call.signal)) yield { lfsPointers: pointers };
  };
}
