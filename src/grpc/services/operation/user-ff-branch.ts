import { CodedError } from "../../../base/index.ts";
import { isAncestor } from "../../../operations/read/index.ts";
import { pushRef } from "../../../repository/index.ts";
import { type CallContext, type RequestOf, type ResponseOf, targetRepository } from "../../server/index.ts";
import { CallerConsistency } from "../caller-consistency.ts";
import { userCallerOf } from "../caller-of.ts";
import { checkRequired } from "../check-required.ts";
import { objectIdProblem } from "../object-id.ts";
import type { ServicesDeps } from "../services-deps.ts";
import { expectedOldOid } from "./expected-old-oid.ts";
import { toRefusalError } from "./refusal-error.ts";

const refusalFormat = {
  type: "gitaly.UserFFBranchError",
  hook: "",
  ref: "update reference with hooks: ",
  others: "updating ref with hooks: ",
  isBare: true,
  hasUpdate: "without name",
} as const;

/** UserFFBranch: fast-forwards a branch to a commit. */
export function userFFBranch(deps: Pick<ServicesDeps, "repositories" | "clock" | "storageNames">) {
  return async (request: RequestOf<"UserFFBranch">, call: CallContext): Promise<ResponseOf<"UserFFBranch">> => {
    const name = targetRepository(request.repository, deps.storageNames);
    checkRequired(request, { branch: "empty branch name", user: "empty user", commitId: "empty commit id" });
    const { user, commitId, expectedOldOid: expected } = request;
    await using write = await deps.repositories().write(name, call.signal, userCallerOf(call, request.repository, user));
    const { base } = write;
    const ref = `refs/heads/${request.branch.toString("latin1")}`;
    const expectedOid = await expectedOldOid(base, expected, call.signal);
    const current = base.refs.get(ref);
    if (!current) throw new CodedError("invalid_argument", "reference not found");
    const problem = objectIdProblem(commitId, base.objectFormat);
    if (problem !== undefined) throw new CodedError("invalid_argument", `cannot parse commit ID: ${problem}`);
    const oldOid = expectedOid ?? current.oid;
    if ((await base.describeObject(commitId, {}, call.signal))?.type !== "commit") {
      throw new CodedError("internal", `checking for ancestry: invalid commit: "${commitId}"`);
    }
    if (!(await isAncestor(base, { older: oldOid, newer: commitId }, call.signal))) {
      throw new CodedError("failed_precondition", "not fast forward");
    }
    await pushRef(write, { ref, oldOid, newOid: commitId }, [], call.signal).catch((error: unknown) => {
      throw toRefusalError(error, refusalFormat);
    });
    await new CallerConsistency(deps, call).changed(name);
    return { branchUpdate: { commitId } };
  };
}
