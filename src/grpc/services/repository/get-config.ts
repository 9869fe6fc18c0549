import { openForRead } from "../../../repository/index.ts";
import { type CallContext, type RequestOf, type ResponseOf, targetRepository } from "../../server/index.ts";
import { splitBytes } from "../chunked.ts";
import type { ServicesDeps } from "../services-deps.ts";

/** GetConfig: the repository's `config` file. In a cluster, that of a new repository. */
export function getConfig(deps: Pick<ServicesDeps, "repositories" | "storageNames">) {
  return async function* (request: RequestOf<"GetConfig">, call: CallContext): AsyncGenerator<ResponseOf<"GetConfig">> {
    const name = targetRepository(request.repository, deps.storageNames);
    await using version = await openForRead(deps, name, call);
    for (const data of splitBytes(Buffer.from(await version.config(call.signal), "latin1"))) yield { data };
  };
}
