import { listReachable } from "../../../operations/read/index.ts";
import { openForRead } from "../../../repository/index.ts";
import { type CallContext, type RequestOf, type ResponseOf, targetRepository } from "../../server/index.ts";
import type { ServicesDeps } from "../services-deps.ts";
import { blobItems, take } from "./blob-items.ts";
import { checkListRevisions } from "./check-list-revisions.ts";

/** ListBlobs: the blobs reachable from the revisions, each with its size and the first `bytes_limit` bytes of its content. */
export function listBlobs(deps: Pick<ServicesDeps, "repositories" | "storageNames">) {
  return async function* (request: RequestOf<"ListBlobs">, call: CallContext): AsyncGenerator<ResponseOf<"ListBlobs">> {
    const name = targetRepository(request.repository, deps.storageNames);
    const revisions = await checkListRevisions(request.revisions);
    await using version = await openForRead(deps, name, call);
    const listed = (async function* () {
      for await (const { oid, path } of listReachable(version, revisions, { type: "blob" }, call.signal)) {
        yield request.withPaths ? { oid, path } : { oid };
      }
    })();
    const items = blobItems(version, take(listed, request.limit), Number(request.bytesLimit), call.signal);
    for await (const blobs of items) yield { blobs };
  };
}
