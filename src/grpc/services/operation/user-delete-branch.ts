import { CodedError } from "../../../base/index.ts";
import { zeroOid } from "../../../refs/index.ts";
import { pushRef } from "../../../repository/index.ts";
import { type CallContext, type RequestOf, type ResponseOf, targetRepository } from "../../server/index.ts";
import { CallerConsistency } from "../caller-consistency.ts";
import { userCallerOf } from "../caller-of.ts";
import { quoted } from "../quoted.ts";
import type { ServicesDeps } from "../services-deps.ts";
import { expectedOldOid } from "./expected-old-oid.ts";
import { toRefusalError } from "./refusal-error.ts";

const refusalFormat = {
  type: "gitaly.UserDeleteBranchError",
  gitlab: "deletion denied by access checks: ",
  hook: "deletion denied by custom hooks: ",
  ref: "reference update failed: ",
  others: "deleting reference: ",
  hasUpdate: true,
};

/** UserDeleteBranch: deletes a branch, even the one that HEAD points at. */
export function userDeleteBranch(deps: Pick<ServicesDeps, "repositories" | "clock" | "storageNames">) {
  return async (request: RequestOf<"UserDeleteBranch">, call: CallContext): Promise<ResponseOf<"UserDeleteBranch">> => {
    const { repository, user } = request;
    const branch = request.branchName.toString("latin1");
    const name = targetRepository(repository, deps.storageNames);
    if (branch === "") throw new CodedError("invalid_argument", "bad request: empty branch name");
    if (!user) throw new CodedError("invalid_argument", "bad request: empty user");
    await using write = await deps.repositories().write(name, call.signal, userCallerOf(call, repository, user));
    const { refs, objectFormat } = write.base;
    const expected = await expectedOldOid(write.base, request.expectedOldOid, call.signal);
    const ref = `refs/heads/${branch}`;
    const current = refs.get(ref);
    if (!current) throw new CodedError("failed_precondition", `branch not found: ${quoted(branch)}`);
    const update = { ref, oldOid: expected ?? current.oid, newOid: zeroOid(objectFormat) };
    await pushRef(write, update, [], call.signal).catch((error: unknown) => {
      throw toRefusalError(error, refusalFormat, user.glId);
    });
    await new CallerConsistency(deps, call).changed(name);
    return {};
  };
}
