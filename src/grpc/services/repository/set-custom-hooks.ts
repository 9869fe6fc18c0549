import { readHookArchive } from "../../../operations/read/index.ts";
import { type CallContext, type RequestOf, type ResponseOf, targetRepository } from "../../server/index.ts";
import { openBody } from "../request-body.ts";
import type { ServicesDeps } from "../services-deps.ts";

/** SetCustomHooks: replaces the repository's hooks with those of a tar archive. */
export function setCustomHooks(deps: Pick<ServicesDeps, "repositories" | "storageNames">) {
  return async (requests: AsyncIterable<RequestOf<"SetCustomHooks">>, call: CallContext): Promise<ResponseOf<"SetCustomHooks">> => {
    const { first, body } = await openBody(requests, ({ data }) => data);
    const name = targetRepository(first.repository, deps.storageNames);
    await deps.repositories().customHooks.set(name, await readHookArchive(body), call.signal, call.caller);
    return {};
  };
}
