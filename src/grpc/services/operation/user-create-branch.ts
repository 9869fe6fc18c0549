import { readMailmap } from "../../../operations/read/index.ts";
import { zeroOid } from "../../../refs/index.ts";
import { pushRef } from "../../../repository/index.ts";
import { type CallContext, type RequestOf, type ResponseOf, targetRepository } from "../../server/index.ts";
import { CallerConsistency } from "../caller-consistency.ts";
import { userCallerOf } from "../caller-of.ts";
import { checkRequired } from "../check-required.ts";
import { parseCommit } from "../commit/parse-commit.ts";
import type { ServicesDeps } from "../services-deps.ts";
import { findStart } from "./find-start.ts";
import { toRefusalError } from "./refusal-error.ts";

const refusalFormat = { type: "gitaly.UserCreateBranchError", hook: "creation denied by custom hooks: " };

/** UserCreateBranch: creates a branch at the commit that a revision names. */
export function userCreateBranch(deps: Pick<ServicesDeps, "repositories" | "clock" | "storageNames">) {
  return async (request: RequestOf<"UserCreateBranch">, call: CallContext): Promise<ResponseOf<"UserCreateBranch">> => {
    const { signal } = call;
    const name = targetRepository(request.repository, deps.storageNames);
    checkRequired(request, { branchName: "empty branch name", user: "empty user", startPoint: "empty start point" });
    const { repository, branchName, user, startPoint } = request;
    await using write = await deps.repositories().write(name, signal, userCallerOf(call, repository, user));
    const { base } = write;
    const commit = await findStart(startPoint.toString("latin1"), (start) => base.readObject(start, { as: "commit" }, signal));
    const update = { ref: `refs/heads/${branchName.toString("latin1")}`, oldOid: zeroOid(base.objectFormat), newOid: commit.oid };
    await pushRef(write, update, [], signal).catch((error: unknown) => {
      throw toRefusalError(error, refusalFormat);
    });
    await new CallerConsistency(deps, call).changed(name);
    const mailmap = await readMailmap(base, signal);
    return { branch: { name: branchName, targetCommit: parseCommit(commit.oid, commit.content, { mailmap }) } };
  };
}
