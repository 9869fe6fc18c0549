import { revertCommit } from "../../../operations/write/index.ts";
import type { CallContext, RequestOf, ResponseOf } from "../../server/index.ts";
import type { ServicesDeps } from "../services-deps.ts";
import { type ApplyRules, applyCommit } from "./apply-commit.ts";
import { refusedByHook } from "./refusal-error.ts";

const type = "gitaly.UserRevertError";

const rules: ApplyRules = {
  type,
  name: "revert",
  missing: () => "revert commit lookup: commit not found",
  conflict: "revert: there are conflicting files",
  fields: { conflict: "mergeConflict", diverged: "notAncestor" },
  make: (draft, pick, signal) => revertCommit(draft, { ...pick, author: pick.committer }, signal),
  refusedByHook: (error) => refusedByHook(error, { type, text: "revert: custom hook error" }),
};

/** UserRevert: reverts a commit on a branch. */
export function userRevert(deps: Pick<ServicesDeps, "repositories" | "clock" | "storageNames" | "signer" | "openStorage" | "lfs">) {
  return async (request: RequestOf<"UserRevert">, call: CallContext): Promise<ResponseOf<"UserRevert">> => {
    return { branchUpdate: await applyCommit(deps, request, call, rules) };
  };
}
