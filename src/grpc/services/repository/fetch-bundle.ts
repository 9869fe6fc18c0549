import { fetchBundle as fetch } from "../../../repository/index.ts";
import { type CallContext, type RequestOf, type ResponseOf, targetRepository } from "../../server/index.ts";
import { CallerConsistency } from "../caller-consistency.ts";
import { programCallerOf } from "../caller-of.ts";
import { openBody } from "../request-body.ts";
import type { ServicesDeps } from "../services-deps.ts";

/** FetchBundle: applies the refs and objects of a git bundle to a repository, as a push would. */
export function fetchBundle(deps: Pick<ServicesDeps, "repositories" | "clock" | "storageNames" | "memory">) {
  return async (requests: AsyncIterable<RequestOf<"FetchBundle">>, call: CallContext): Promise<ResponseOf<"FetchBundle">> => {
    const { first, body } = await openBody(requests, ({ data }) => data);
    const name = targetRepository(first.repository, deps.storageNames);
    using memory = deps.memory?.reserve();
    const options = { bundle: body, memory, updatesHead: first.updateHead };
    await fetch(deps.repositories(), name, options, call.signal, programCallerOf(call, first.repository));
    await new CallerConsistency(deps, call).changed(name);
    return {};
  };
}
