import { CodedError } from "../../../base/index.ts";
import { type CallContext, type RequestOf, type ResponseOf, targetRepository } from "../../server/index.ts";
import type { ServicesDeps } from "../services-deps.ts";

const minLifetimeMs = 60_000;
const maxLifetimeMs = 3650 * 24 * 3_600_000;

/**
 * CreateRepositoryToken: issues a token for git over HTTP. It is valid for the repository's current incarnation, not for a later one of the
 * same name.
 */
export function createRepositoryToken(deps: Pick<ServicesDeps, "repositories" | "storageNames" | "tokens" | "audit" | "clock">) {
  return async (request: RequestOf<"CreateRepositoryToken">, call: CallContext): Promise<ResponseOf<"CreateRepositoryToken">> => {
    const name = targetRepository(request.repository, deps.storageNames);
    const lifetimeMs = Number(request.lifetimeMs);
    if (lifetimeMs < minLifetimeMs || lifetimeMs > maxLifetimeMs) {
      throw new CodedError("invalid_argument", "a token must be valid for a minute to ten years", { lifetimeMs });
    }
    await using version = await deps.repositories().open(name, call.signal);
    const { repoId: repositoryId } = await version.info(call.signal);
    if (repositoryId === "") throw new CodedError("failed_precondition", "repository tokens are not available in standalone mode");
    const expiresAtMs = deps.clock.now() + lifetimeMs;
    const token = deps.tokens.create({ repositoryId, write: request.write, expiresAtMs });
    const details = { token_for: request.write ? "write" : "read", expires_at: new Date(expiresAtMs).toISOString() };
    deps.audit?.write({ access: "write", caller: call.caller, repository: { ...name, id: repositoryId }, details });
    return { token, expiresAtMs: String(expiresAtMs) };
  };
}
