import { CodedError } from "../../../base/index.ts";
import { type CallContext, type RequestOf, type ResponseOf, targetRepository } from "../../server/index.ts";
import { generationsOf } from "../generations-of.ts";
import type { ServicesDeps } from "../services-deps.ts";

/** SetExpiry: changes when a repository expires. */
export function setExpiry(deps: Pick<ServicesDeps, "repositories" | "storageNames" | "clock">) {
  return async (request: RequestOf<"SetExpiry">, call: CallContext): Promise<ResponseOf<"SetExpiry">> => {
    const name = targetRepository(request.repository, deps.storageNames);
    const expiresAtMs = Number(request.expiresAtMs);
    if (!Number.isSafeInteger(expiresAtMs) || (expiresAtMs > 0 && expiresAtMs <= deps.clock.now())) {
      throw new CodedError("invalid_argument", "expires_at_ms must be in the future, or 0 for never");
    }
    await generationsOf(deps).setExpiry(name, expiresAtMs, call.signal, call.caller);
    return {};
  };
}
