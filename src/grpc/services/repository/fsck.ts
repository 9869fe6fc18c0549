import { openForRead } from "../../../repository/index.ts";
import { type CallContext, type RequestOf, type ResponseOf, targetRepository } from "../../server/index.ts";
import type { ServicesDeps } from "../services-deps.ts";

/** Fsck: the findings of `git fsck` for a repository's objects and refs; empty if there are none. */
export function fsck(deps: Pick<ServicesDeps, "repositories" | "storageNames">) {
  return async (request: RequestOf<"Fsck">, call: CallContext): Promise<ResponseOf<"Fsck">> => {
    const name = targetRepository(request.repository, deps.storageNames);
    await using version = await openForRead(deps, name, call);
    return { error: Buffer.from(await version.fsck(call.signal), "latin1") };
  };
}
