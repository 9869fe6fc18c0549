import { CodedError, toByteString } from "../../../base/index.ts";
import { listRefs } from "../../../refs/index.ts";
import { openForRead } from "../../../repository/index.ts";
import { type CallContext, type RequestOf, type ResponseOf, targetRepository } from "../../server/index.ts";
import type { ServicesDeps } from "../services-deps.ts";
import { branchGroups } from "./branch-groups.ts";

/** FindAllRemoteBranches: the branches of one remote, with their commits. */
export function findAllRemoteBranches(deps: Pick<ServicesDeps, "repositories" | "storageNames">) {
  return async function* (
    request: RequestOf<"FindAllRemoteBranches">,
    call: CallContext,
  ): AsyncGenerator<ResponseOf<"FindAllRemoteBranches">> {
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
