import { listAll } from "../../../operations/read/index.ts";
import { openForRead } from "../../../repository/index.ts";
import { type CallContext, type RequestOf, type ResponseOf, targetRepository } from "../../server/index.ts";
import type { ServicesDeps } from "../services-deps.ts";
import { blobItems, take } from "./blob-items.ts";

/** ListAllBlobs: every blob of the repository, including unreachable ones, with the first `bytes_limit` bytes of its content. */
export function listAllBlobs(deps: Pick<ServicesDeps, "repositories" | "storageNames">) {
  return async function* (request: RequestOf<"ListAllBlobs">, call: CallContext): AsyncGenerator<ResponseOf<"ListAllBlobs">> {
    const name = targetRepository(request.repository, deps.storageNames);
    await using version = await openForRead(deps, name, call);
    const listed = take(listAll(version, { type: "blob", isSorted: false }, call.signal), request.limit);
    for await (const blobs of blobItems(version, listed, Number(request.bytesLimit), call.signal)) yield { blobs };
  };
}
