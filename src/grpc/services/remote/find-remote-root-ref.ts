import { CodedError, displayText } from "../../../base/index.ts";
import type { FindRemoteRootRefRequest__Output } from "../../../proto/gen/gitaly/FindRemoteRootRefRequest.ts";
import type { FindRemoteRootRefResponse } from "../../../proto/gen/gitaly/FindRemoteRootRefResponse.ts";
import { type CallContext, targetRepository } from "../../server/index.ts";
import type { ServicesDeps } from "../services-deps.ts";
import { withoutNotFound } from "./remote-of.ts";

/** FindRemoteRootRef: the name of a remote's default branch. */
export function findRemoteRootRef(deps: Pick<ServicesDeps, "openRemote" | "storageNames">) {
  return async (request: FindRemoteRootRefRequest__Output, { signal }: CallContext): Promise<FindRemoteRootRefResponse> => {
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
