import { hookArchive } from "../../../operations/read/index.ts";
import type { GetCustomHooksRequest__Output } from "../../../proto/gen/gitaly/GetCustomHooksRequest.ts";
import type { GetCustomHooksResponse } from "../../../proto/gen/gitaly/GetCustomHooksResponse.ts";
import { type CallContext, targetRepository } from "../../server/index.ts";
import type { ServicesDeps } from "../services-deps.ts";
import { splitBytes } from "../split-bytes.ts";

/** GetCustomHooks: a tar archive of the repository's hooks, or no message if it has none. */
export function getCustomHooks(deps: Pick<ServicesDeps, "repositories" | "storageNames" | "clock">) {
  return async function* (request: GetCustomHooksRequest__Output, call: CallContext): AsyncGenerator<GetCustomHooksResponse> {
    const name = targetRepository(request.repository, deps.storageNames);
    const files = await deps.repositories().customHooks.get(name, call.signal);
    if (files.length === 0) return;
    for await (const chunk of hookArchive(files, deps.clock.now() / 1000)) for (const data of splitBytes(chunk)) yield { data };
  };
}
