import { listAll } from "../../../operations/read/index.ts";
import type { ListAllBlobsRequest__Output } from "../../../proto/gen/gitaly/ListAllBlobsRequest.ts";
import type { ListAllBlobsResponse } from "../../../proto/gen/gitaly/ListAllBlobsResponse.ts";
import { openForRead } from "../../../repository/index.ts";
import { type CallContext, targetRepository } from "../../server/index.ts";
import type { ServicesDeps } from "../services-deps.ts";
import { blobItems, take } from "./blob-items.ts";

/** ListAllBlobs: every blob of the repository, including unreachable ones, with the first `bytes_limit` bytes of its content. */
export function listAllBlobs(deps: Pick<ServicesDeps, "repositories" | "storageNames">) {
  return async function* (request: ListAllBlobsRequest__Output, call: CallContext): AsyncGenerator<ListAllBlobsResponse> {
    const name = targetRepository(request.repository, deps.storageNames);
    await using version = await openForRead(deps, name, call);
    const listed = take(listAll(version, { type: "blob", isSorted: false }, call.signal), request.limit);
    for await (const blobs of blobItems(version, listed, Number(request.bytesLimit), call.signal)) yield { blobs };
  };
}
