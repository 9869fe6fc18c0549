import { CodedError, displayText } from "../../../base/index.ts";
import { type CallContext, type RequestOf, type ResponseOf, targetRepository } from "../../server/index.ts";
import type { ServicesDeps } from "../services-deps.ts";
import { withoutNotFound } from "./remote-of.ts";

/** FindRemoteRootRef: the name of a remote's default branch. */
export function findRemoteRootRef(deps: Pick<ServicesDeps, "openRemote" | "storageNames">) {
  return async (request: RequestOf<"FindRemoteRootRef">, { signal }: CallContext): Promise<ResponseOf<"FindRemoteRootRef">> => {
    const { remoteUrl: url, httpAuthorizationHeader: authorization, resolvedAddress } = request;
    if (url === "") throw new CodedError("invalid_argument", "missing remote URL");
    targetRepository(request.repository, deps.storageNames);
    await using session = await deps.openRemote({ url, authorization, resolvedAddress }, { objectFormat: "sha1" }, signal);
    const { refs, targets } = await withoutNotFound(session.list({ headOnly: true }, signal));
    const head = targets.get("HEAD");
    if (head === undefined || !refs.has("HEAD")) throw new CodedError("not_found", "no remote HEAD found");
    return { ref: displayText(head.replace(/^refs\/heads\//, "")) };
  };
}
