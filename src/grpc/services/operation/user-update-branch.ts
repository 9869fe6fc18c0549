import { CodedError, displayText } from "../../../base/index.ts";
import type { ObjectFormat } from "../../../refs/index.ts";
import { HooksRefused, pushRef, RefRefused } from "../../../repository/index.ts";
import { type CallContext, type RequestOf, type ResponseOf, targetRepository } from "../../server/index.ts";
import { CallerConsistency } from "../caller-consistency.ts";
import { userCallerOf } from "../caller-of.ts";
import { checkRequired } from "../check-required.ts";
import { objectIdProblem } from "../object-id.ts";
import type { ServicesDeps } from "../services-deps.ts";
import { hookText } from "./refusal-error.ts";

/** UserUpdateBranch: updates a branch from one commit to any other. The all-zero id means "no branch". */
export function userUpdateBranch(deps: Pick<ServicesDeps, "repositories" | "clock" | "storageNames">) {
  return async (request: RequestOf<"UserUpdateBranch">, call: CallContext): Promise<ResponseOf<"UserUpdateBranch">> => {
    const name = targetRepository(request.repository, deps.storageNames);
    checkRequired(request, { user: "empty user", branchName: "empty branch name", oldrev: "empty oldrev", newrev: "empty newrev" });
    const { repository, branchName, user, newrev, oldrev } = request;
    await using write = await deps.repositories().write(name, call.signal, userCallerOf(call, repository, user));
    const { objectFormat } = write.base;
    const newOid = parseOid("newrev", newrev, objectFormat);
    const update = { ref: `refs/heads/${branchName.toString("latin1")}`, oldOid: parseOid("oldrev", oldrev, objectFormat), newOid };
    try {
      await pushRef(write, update, [], call.signal);
    } catch (error) {
      if (error instanceof HooksRefused && error.refusal.by === "hook") return { preReceiveError: hookText(error) };
      if (!(error instanceof HooksRefused || error instanceof RefRefused)) throw error;
      const branch = displayText(branchName.toString("latin1"));
      throw new CodedError("failed_precondition", `Could not update ${branch}. Please refresh and try again.`, error.fields);
    }
    await new CallerConsistency(deps, call).changed(name);
    return {};
  };
}

function parseOid(field: string, value: Buffer, format: ObjectFormat): string {
  const oid = value.toString("latin1");
  const problem = objectIdProblem(oid, format);
  if (problem !== undefined) throw new CodedError("internal", `could not parse ${field}: ${problem}`);
  return oid;
}
