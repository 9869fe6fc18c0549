import type { RevokeRepositoryTokenRequest__Output } from "../../../proto/gen/gitaly_gossip/v1/RevokeRepositoryTokenRequest.ts";
import type { RevokeRepositoryTokenResponse } from "../../../proto/gen/gitaly_gossip/v1/RevokeRepositoryTokenResponse.ts";
import type { CallContext } from "../../server/index.ts";
import type { ServicesDeps } from "../services-deps.ts";
import { checkEnforced } from "./check-enforced.ts";

/** RevokeRepositoryToken: makes all nodes refuse one token. */
export function revokeRepositoryToken(deps: Pick<ServicesDeps, "tokens" | "audit" | "view">) {
  return async ({ token }: RevokeRepositoryTokenRequest__Output, call: CallContext): Promise<RevokeRepositoryTokenResponse> => {
    checkEnforced(deps.view(), "token revocations");
    const { repositoryId, write, expiresAtMs } = await deps.tokens.revoke(token, call.signal);
    const expiresAt = new Date(expiresAtMs).toISOString();
    const details = { revoked_token_for: write ? "write" : "read", repository_id: repositoryId, expires_at: expiresAt };
    deps.audit?.write({ access: "write", caller: call.caller, details });
    return { repositoryId, write, expiresAtMs: String(expiresAtMs) };
  };
}
