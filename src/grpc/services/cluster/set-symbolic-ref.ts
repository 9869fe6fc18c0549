import { CodedError } from "../../../base/index.ts";
import { type CallContext, type RequestOf, type ResponseOf, targetRepository } from "../../server/index.ts";
import { CallerConsistency } from "../caller-consistency.ts";
import type { ServicesDeps } from "../services-deps.ts";

/** SetSymbolicRef: points a symbolic ref at another ref, which need not exist, or deletes it. */
export function setSymbolicRef(deps: Pick<ServicesDeps, "repositories" | "clock" | "storageNames">) {
  return async (request: RequestOf<"SetSymbolicRef">, call: CallContext): Promise<ResponseOf<"SetSymbolicRef">> => {
    const name = targetRepository(request.repository, deps.storageNames);
    const ref = request.symbolicRef?.name.toString("latin1") ?? "";
    if (ref === "") throw new CodedError("invalid_argument", "symbolic_ref names no ref");
    const target = request.symbolicRef?.target.toString("latin1") || undefined;
    await deps.repositories().setSymbolicRef(name, ref, target, call.signal, call.caller);
    await using version = await deps.repositories().open(name, call.signal);
    const exists = target !== undefined && version.refs.get(target) !== undefined;
    await new CallerConsistency(deps, call).changed(name);
    return { exists };
  };
}
