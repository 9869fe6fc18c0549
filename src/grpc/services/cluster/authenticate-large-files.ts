import { CodedError } from "../../../base/index.ts";
import { openForRead } from "../../../repository/index.ts";
import { type CallContext, type RequestOf, type ResponseOf, targetRepository } from "../../server/index.ts";
import type { ServicesDeps } from "../services-deps.ts";

const lifetimeMs = 3_600_000;

type Deps = Pick<ServicesDeps, "repositories" | "storageNames" | "tokens" | "clock" | "requiresHttpAuth" | "audit">;

/**
 * AuthenticateLargeFiles: git-lfs transfers objects over HTTP, even for SSH users. Authorizes the user as for git, and issues a token for
 * this repository that is valid for an hour.
 */
export function authenticateLargeFiles(deps: Deps) {
  return async (request: RequestOf<"AuthenticateLargeFiles">, call: CallContext): Promise<ResponseOf<"AuthenticateLargeFiles">> => {
    const { write } = request;
    const name = targetRepository(request.repository, deps.storageNames);
    const access = write ? "write" : "read";
    const { caller } = call;
    await using version = await openForRead(deps, name, call);
    const { repoId } = await version.info(call.signal);
    const password = deps.requiresHttpAuth() ? tokenFor(deps, repoId, write) : "";
    deps.audit?.write({ access, caller, repository: { ...name, id: repoId }, ...(password && { details: { token_for: access } }) });
    const { user = "" } = caller;
    // Without a password, the user name still identifies the owner of LFS locks.
    const credentials = Buffer.from(`${user.replaceAll(":", "")}:${password}`).toString("base64");
    return { authorization: user === "" && password === "" ? "" : `Basic ${credentials}`, lifetimeMs: String(lifetimeMs) };
  };
}

function tokenFor({ tokens, clock }: Deps, repositoryId: string, write: boolean): string {
  if (repositoryId === "") {
    throw new CodedError(
      "failed_precondition",
      "repository tokens are not available in standalone mode; set lfs.url in the clone, and use a password there",
    );
  }
  return tokens.create({ repositoryId, write, expiresAtMs: clock.now() + lifetimeMs });
}
