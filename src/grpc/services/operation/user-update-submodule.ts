import { CodedError, displayText, toByteString } from "../../../base/index.ts";
import { commitFiles, FileRefused } from "../../../operations/write/index.ts";
import type { PathError } from "../../../proto/gen/gitaly/PathError.ts";
import { type CallContext, DetailedError, type RequestOf, type ResponseOf, targetRepository } from "../../server/index.ts";
import { CallerConsistency } from "../caller-consistency.ts";
import { userCallerOf } from "../caller-of.ts";
import { checkRequired } from "../check-required.ts";
import { hasBranches } from "../has-branches.ts";
import { objectIdProblem } from "../object-id.ts";
import type { ServicesDeps } from "../services-deps.ts";
import { expectedOldOid } from "./expected-old-oid.ts";
import { toRefusalError } from "./refusal-error.ts";
import { signatureOf } from "./signature.ts";

const type = "gitaly.UserUpdateSubmoduleError";
const refusalFormat = { type, hook: "", others: "updating ref with hooks: ", isBare: true, hasUpdate: true };

/** UserUpdateSubmodule: commits a new commit id for a submodule. The submodule's own repository is not accessed. */
export function userUpdateSubmodule(deps: Pick<ServicesDeps, "repositories" | "clock" | "storageNames">) {
  return async (request: RequestOf<"UserUpdateSubmodule">, call: CallContext): Promise<ResponseOf<"UserUpdateSubmodule">> => {
    const { signal } = call;
    const name = targetRepository(request.repository, deps.storageNames);
    checkRequired(request, { user: "empty User", commitSha: "empty CommitSha" });
    if (!/^(?:[0-9a-f]{40}|[0-9a-f]{64})$/.test(request.commitSha)) throw new CodedError("invalid_argument", "invalid CommitSha");
    checkRequired(request, { branch: "empty Branch", submodule: "empty Submodule", commitMessage: "empty CommitMessage" });
    const { user, commitSha, submodule, commitMessage: message } = request;
    await using write = await deps.repositories().write(name, signal, userCallerOf(call, request.repository, user));
    const { base } = write;
    if (objectIdProblem(toByteString(commitSha), base.objectFormat) !== undefined) {
      throw new CodedError("invalid_argument", "invalid CommitSha");
    }
    const committer = signatureOf(user, request.timestamp, deps.clock);
    if (!hasBranches(base)) throw new CodedError("failed_precondition", "Repository is empty");
    const expected = await expectedOldOid(base, request.expectedOldOid, signal);
    const ref = `refs/heads/${request.branch.toString("latin1")}`;
    const tip = base.refs.get(ref)?.oid;
    if (tip === undefined) throw new CodedError("invalid_argument", "Cannot find branch");
    const changes = [{ kind: "move submodule", path: submodule.toString("latin1"), commit: commitSha }] as const;
    const commit = { ref, oldOid: expected ?? tip, parent: tip, changes, author: committer, committer, message };
    const commitId = await commitFiles(write, commit, signal).catch((error: unknown) => {
      throw error instanceof FileRefused ? toSubmoduleError(error, submodule, commitSha) : toRefusalError(error, refusalFormat, user.glId);
    });
    await new CallerConsistency(deps, call).changed(name);
    return { branchUpdate: { commitId } };
  };
}

function toSubmoduleError({ problem, fields }: FileRefused, path: Buffer, commit: string): CodedError {
  const isSame = problem === "same commit";
  const text = isSame ? `The submodule ${displayText(path.toString("latin1"))} is already at ${commit}` : "Invalid submodule path";
  const pathError: PathError = { path, errorType: isSame ? "ERROR_TYPE_PATH_EXISTS" : "ERROR_TYPE_INVALID_PATH" };
  return new DetailedError("invalid_argument", text, { type, message: { pathError } }, fields);
}
