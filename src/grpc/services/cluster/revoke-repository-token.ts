import type { CallContext, RequestOf, ResponseOf } from "../../server/index.ts";
import type { ServicesDeps } from "../services-deps.ts";
import { checkEnforced } from "./check-enforced.ts";

/** RevokeRepositoryToken: makes all nodes refuse one token. */
export function revokeRepositoryToken(deps: Pick<ServicesDeps, "tokens" | "audit" | "view">) {
  return async ({ token }: RequestOf<"RevokeRepositoryToken">, call: CallContext): Promise<ResponseOf<"RevokeRepositoryToken">> => {
    checkEnforced(deps.view(), "token revocations");
    const { repositoryId, write, expiresAtMs } = await deps.tokens.revoke(token, call.signal);
    const expiresAt = new Date(expiresAtMs).toISOString();
    const details = { revoked_token_for: write ? "write" : "read", repository_id: repositoryId, expires_at: expiresAt };
    deps.audit?.write({ access: "write", caller: call.caller, details });
    return { repositoryId, write, expiresAtMs: String(expiresAtMs) };
  };
}
