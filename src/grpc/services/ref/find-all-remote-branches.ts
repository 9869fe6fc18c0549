import { CodedError, toByteString } from "../../../base/index.ts";
import type { FindAllRemoteBranchesRequest__Output } from "../../../proto/gen/gitaly/FindAllRemoteBranchesRequest.ts";
import type { FindAllRemoteBranchesResponse } from "../../../proto/gen/gitaly/FindAllRemoteBranchesResponse.ts";
import { listRefs } from "../../../refs/index.ts";
import { openForRead } from "../../../repository/index.ts";
import { type CallContext, targetRepository } from "../../server/index.ts";
import type { ServicesDeps } from "../services-deps.ts";
import { branchGroups } from "./branch-groups.ts";

/** FindAllRemoteBranches: the branches of one remote, with their commits. */
export function findAllRemoteBranches(deps: Pick<ServicesDeps, "repositories" | "storageNames">) {
  return async function* (request: FindAllRemoteBranchesRequest__Output, call: CallContext): AsyncGenerator<FindAllRemoteBranchesResponse> {
    const name = targetRepository(request.repository, deps.storageNames);
    if (request.remoteName === "") throw new CodedError("invalid_argument", "empty RemoteName");
    const remote = toByteString(request.remoteName);
    await using version = await openForRead(deps, name, call);
    const refs = await listRefs(version.refs, [`refs/remotes/${remote}/`]);
    for await (const group of branchGroups(version, refs, call.signal)) {
      yield { branches: group.map((branch) => ({ name: branch.name, targetCommit: branch.commit })) };
    }
  };
}
