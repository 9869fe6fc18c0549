import { listAll } from "../../../operations/read/index.ts";
import { openForRead } from "../../../repository/index.ts";
import { type CallContext, type RequestOf, type ResponseOf, targetRepository } from "../../server/index.ts";
import type { ServicesDeps } from "../services-deps.ts";
import { lfsPointers, maxLfsPointerBytes } from "./lfs-pointers.ts";

/** ListAllLFSPointers: every LFS pointer in the repository, including unreachable ones. */
export function listAllLfsPointers(deps: Pick<ServicesDeps, "repositories" | "storageNames">) {
  return async function* (request: RequestOf<"ListAllLFSPointers">, call: CallContext): AsyncGenerator<ResponseOf<"ListAllLFSPointers">> {
    const name = targetRepository(request.repository, deps.storageNames);
    await using version = await openForRead(deps, name, call);
    const small = (async function* () {
      const all = listAll(version, { type: "blob", isSorted: false }, call.signal);
      for await (const blob of all) if (blob.sizeBytes <= maxLfsPointerBytes) yield blob;
    })();
    for await (const pointers of lfsPointers(version, small, request.limit, call.signal)) yield { lfsPointers: pointers };
  };
}
