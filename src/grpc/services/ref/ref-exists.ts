import { CodedError } from "../../../base/index.ts";
import type { RefExistsRequest__Output } from "../../../proto/gen/gitaly/RefExistsRequest.ts";
import type { RefExistsResponse } from "../../../proto/gen/gitaly/RefExistsResponse.ts";
import { openForRead } from "../../../repository/index.ts";
import { type CallContext, targetRepository } from "../../server/index.ts";
import type { ServicesDeps } from "../services-deps.ts";

/** RefExists: whether there is a ref with this full name. */
export function refExists(deps: Pick<ServicesDeps, "repositories" | "storageNames">) {
  return async (request: RefExistsRequest__Output, call: CallContext): Promise<RefExistsResponse> => {
    const name = targetRepository(request.repository, deps.storageNames);
    const ref = request.ref.toString("latin1");
    if (!ref.startsWith("refs/")) throw new CodedError("invalid_argument", "invalid refname");
    await using version = await openForRead(deps, name, call);
    return { value: version.refs.get(ref) !== undefined };
  };
}
