import type { CallContext, RequestOf, ResponseOf } from "../../server/index.ts";
import type { ServicesDeps } from "../services-deps.ts";

/** DigestSettings: digests of the settings that decide access and acceptance, for another node to compare with its own. */
export function digestSettings(deps: Pick<ServicesDeps, "settings">) {
  return (_request: RequestOf<"DigestSettings">, { signal }: Pick<CallContext, "signal">): Promise<ResponseOf<"DigestSettings">> =>
    deps.settings.digest(signal);
}
