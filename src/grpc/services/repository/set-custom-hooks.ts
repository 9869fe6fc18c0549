import { readHookArchive } from "../../../operations/read/index.ts";
import type { SetCustomHooksRequest__Output } from "../../../proto/gen/gitaly/SetCustomHooksRequest.ts";
import type { SetCustomHooksResponse } from "../../../proto/gen/gitaly/SetCustomHooksResponse.ts";
import { type CallContext, targetRepository } from "../../server/index.ts";
import { openBody } from "../request-body.ts";
import type { ServicesDeps } from "../services-deps.ts";

/** SetCustomHooks: replaces the repository's hooks with those of a tar archive. */
export function setCustomHooks(deps: Pick<ServicesDeps, "repositories" | "storageNames">) {
  return async (requests: AsyncIterable<SetCustomHooksRequest__Output>, call: CallContext): Promise<SetCustomHooksResponse> => {
    const { first, body } = await openBody(requests, ({ data }) => data);
    const name = targetRepository(first.repository, deps.storageNames);
    await deps.repositories().customHooks.set(name, await readHookArchive(body), call.signal, call.caller);
    return {};
  };
}
