import { hookArchive } from "../../../operations/read/index.ts";
import { type CallContext, type RequestOf, type ResponseOf, targetRepository } from "../../server/index.ts";
import { splitBytes } from "../chunked.ts";
import type { ServicesDeps } from "../services-deps.ts";

/** GetCustomHooks: a tar archive of the repository's hooks, or no message if it has none. */
export function getCustomHooks(deps: Pick<ServicesDeps, "repositories" | "storageNames" | "clock">) {
  return async function* (request: RequestOf<"GetCustomHooks">, call: CallContext): AsyncGenerator<ResponseOf<"GetCustomHooks">> {
    const name = targetRepository(request.repository, deps.storageNames);
    const files = await deps.repositories().customHooks.get(name, call.signal);
    if (files.length === 0) return;
    for await (const chunk of hookArchive(files, deps.clock.now() / 1000)) for (const data of splitBytes(chunk)) yield { data };
  };
}
