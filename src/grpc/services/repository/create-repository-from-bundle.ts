import { createFromBundle } from "../../../repository/index.ts";
import { type CallContext, type RequestOf, type ResponseOf, targetRepository } from "../../server/index.ts";
import { CallerConsistency } from "../caller-consistency.ts";
import { programCallerOf } from "../caller-of.ts";
import { awaitCreation } from "../error-prefix.ts";
import { expiryOf } from "../expiry.ts";
import { openBody } from "../request-body.ts";
import type { ServicesDeps } from "../services-deps.ts";

/** CreateRepositoryFromBundle: creates a repository with the refs and objects of a git bundle. */
export function createRepositoryFromBundle(deps: Pick<ServicesDeps, "repositories" | "clock" | "storageNames" | "memory">) {
  return async (
    requests: AsyncIterable<RequestOf<"CreateRepositoryFromBundle">>,
    call: CallContext,
  ): Promise<ResponseOf<"CreateRepositoryFromBundle">> => {
    const { first, body } = await openBody(requests, ({ data }) => data);
    const name = targetRepository(first.repository, deps.storageNames);
    using memory = deps.memory?.reserve();
    const options = { bundle: body, memory, ...expiryOf(call, deps.clock) };
    await awaitCreation(
      "repository",
      createFromBundle(deps.repositories(), name, options, call.signal, programCallerOf(call, first.repository)),
    );
    await new CallerConsistency(deps, call).changed(name);
    return {};
  };
}
