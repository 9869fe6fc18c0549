import { CodedError } from "../../../base/index.ts";
import { openForRead } from "../../../repository/index.ts";
import { type CallContext, type RequestOf, type ResponseOf, targetRepository } from "../../server/index.ts";
import type { ServicesDeps } from "../services-deps.ts";

/** RefExists: whether there is a ref with this full name. */
export function refExists(deps: Pick<ServicesDeps, "repositories" | "storageNames">) {
  return async (request: RequestOf<"RefExists">, call: CallContext): Promise<ResponseOf<"RefExists">> => {
    const name = targetRepository(request.repository, deps.storageNames);
    const ref = request.ref.toString("latin1");
    if (!ref.startsWith("refs/")) throw new CodedError("invalid_argument", "invalid refname");
    await using version = await openForRead(deps, name, call);
    return { value: version.refs.get(ref) !== undefined };
  };
}
