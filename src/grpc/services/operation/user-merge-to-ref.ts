import { CodedError, displayText } from "../../../base/index.ts";
import { Draft, MergeConflict, mergeCommits } from "../../../operations/write/index.ts";
import { type CallContext, DetailedError, type RequestOf, type ResponseOf, targetRepository } from "../../server/index.ts";
import { CallerConsistency } from "../caller-consistency.ts";
import { userCallerOf } from "../caller-of.ts";
import { checkRequired } from "../check-required.ts";
import type { ServicesDeps } from "../services-deps.ts";
import { signatureOf } from "./signature.ts";
import { checkTargetRef, findSource, moveTargetRef, targetOldOid } from "./target-ref.ts";

const problem = "Invalid merge source";

/** UserMergeToRef: merges two commits and force-updates a ref below `refs/merge-requests` to the result. No hooks run. */
export function userMergeToRef(deps: Pick<ServicesDeps, "repositories" | "clock" | "storageNames" | "signer">) {
  return async (request: RequestOf<"UserMergeToRef">, call: CallContext): Promise<ResponseOf<"UserMergeToRef">> => {
    const { signal } = call;
    const name = targetRepository(request.repository, deps.storageNames);
    const firstParent = request.firstParentRef.length > 0 ? request.firstParentRef : request.branch;
    if (firstParent.length === 0) throw new CodedError("invalid_argument", "empty first parent ref and branch name");
    checkRequired(request, { user: "empty user", sourceSha: "empty source SHA", targetRef: "empty target ref" });
    const { user, message } = request;
    const ref = request.targetRef.toString("latin1");
    if (!ref.startsWith("refs/merge-requests")) throw new CodedError("invalid_argument", "invalid target ref");
    await using write = await deps.repositories().write(name, signal, userCallerOf(call, request.repository, user));
    const { base } = write;
    const ours = await findSource(base, firstParent.toString("latin1"), problem, signal);
    const theirs = await findSource(base, request.sourceSha, problem, signal);
    const committer = signatureOf(user, request.timestamp, deps.clock);
    const oldOid = await targetOldOid(base, ref, request.expectedOldOid, signal);
    await checkTargetRef(base, ref, signal);
    await using draft = await Draft.begin(base);
    const signer = request.sign ? deps.signer : undefined;
    const merge = { ours, theirs, message, author: committer, committer, signer };
    const commitId = await mergeCommits(draft, merge, signal).catch((error: unknown) => {
      if (!(error instanceof MergeConflict || CodedError.is(error, "git_failed"))) throw error;
      const what = `source_sha ${theirs} and target_sha ${ours} at ${displayText(ref)}`;
      const text = `Failed to create merge commit for ${what}`;
      if (!(error instanceof MergeConflict)) throw new CodedError("failed_precondition", text, error.fields);
      const mergeConflict = {
        conflictingFiles: error.files.map((file) => Buffer.from(file, "latin1")),
        conflictingCommitIds: [ours, theirs],
      };
      throw new DetailedError(
        "failed_precondition",
        text,
        { type: "gitaly.UserMergeToRefError", message: { mergeConflict } },
        error.fields,
      );
    });
    await moveTargetRef(write, { ref, oldOid, newOid: commitId }, await draft.toPush(commitId, [ours, theirs], signal), "Could", signal);
    await new CallerConsistency(deps, call).changed(name);
    return { commitId };
  };
}
