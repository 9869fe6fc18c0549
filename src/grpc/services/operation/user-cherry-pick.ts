import { authorOf, pickCommit } from "../../../operations/write/index.ts";
import { type CallContext, DetailedError, type RequestOf, type ResponseOf } from "../../server/index.ts";
import type { ServicesDeps } from "../services-deps.ts";
import { type ApplyRules, applyCommit } from "./apply-commit.ts";
import { hookText } from "./refusal-error.ts";

const type = "gitaly.UserCherryPickError";

const rules: Omit<ApplyRules, "make"> = {
  type,
  name: "cherry-pick",
  missing: (id) => `cherry-pick: commit lookup: commit not found: ${JSON.stringify(id)}`,
  conflict: "cherry pick: merge: there are conflicting files",
  fields: { conflict: "cherryPickConflict", diverged: "targetBranchDiverged" },
  refusedByHook: (error) => {
    const message = { accessCheck: { errorMessage: hookText(error).replace(/\n$/, "") } };
    return new DetailedError("failed_precondition", "access check failed", { type, message }, error.fields);
  },
};

/** UserCherryPick: applies the changes of a commit to a branch. */
export function userCherryPick(deps: Pick<ServicesDeps, "repositories" | "clock" | "storageNames" | "signer" | "openStorage" | "lfs">) {
  return async (request: RequestOf<"UserCherryPick">, call: CallContext): Promise<ResponseOf<"UserCherryPick">> => {
    const [name, email] = [request.commitAuthorName.toString("latin1"), request.commitAuthorEmail.toString("latin1")];
    const make: ApplyRules["make"] = (draft, pick, signal) => {
      const author = name && email ? { name, email, date: pick.committer.date } : authorOf(pick.picked);
      return pickCommit(draft, { ...pick, author }, signal);
    };
    return { branchUpdate: await applyCommit(deps, request, call, { ...rules, make }) };
  };
}
