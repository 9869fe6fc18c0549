import { CodedError, displayText } from "../../../base/index.ts";
import { Draft, RebaseConflict, rebaseCommits } from "../../../operations/write/index.ts";
import { type CallContext, type RequestOf, type ResponseOf, targetRepository } from "../../server/index.ts";
import { CallerConsistency } from "../caller-consistency.ts";
import { userCallerOf } from "../caller-of.ts";
import { checkRequired } from "../check-required.ts";
import type { ServicesDeps } from "../services-deps.ts";
import { signatureOf } from "./signature.ts";
import { checkTargetRef, findSource, moveTargetRef, targetOldOid } from "./target-ref.ts";

/** UserRebaseToRef: rebases commits onto another one, and points a ref below `refs/merge-requests` at the new tip. No hooks run. */
export function userRebaseToRef(deps: Pick<ServicesDeps, "repositories" | "clock" | "storageNames">) {
  return async (request: RequestOf<"UserRebaseToRef">, call: CallContext): Promise<ResponseOf<"UserRebaseToRef">> => {
    const { signal } = call;
    const name = targetRepository(request.repository, deps.storageNames);
    checkRequired(request, {
      firstParentRef: "empty FirstParentRef",
      user: "empty User",
      sourceSha: "empty SourceSha",
      targetRef: "empty TargetRef",
    });
    const ref = request.targetRef.toString("latin1");
    if (!ref.startsWith("refs/merge-requests")) throw new CodedError("invalid_argument", "invalid TargetRef");
    await using write = await deps.repositories().write(name, signal, userCallerOf(call, request.repository, request.user));
    const { base } = write;
    const upstream = await findSource(base, request.firstParentRef.toString("latin1"), "invalid FirstParentRef", signal);
    const branch = await findSource(base, request.sourceSha, "invalid SourceSha", signal);
    const oldOid = await targetOldOid(base, ref, request.expectedOldOid, signal);
    await checkTargetRef(base, ref, signal);
    const committer = signatureOf(request.user, request.timestamp, deps.clock);
    await using draft = await Draft.begin(base);
    const commitId = await rebaseCommits(draft, { branch, upstream, committer }, signal).catch((error: unknown) => {
      if (!(error instanceof RebaseConflict)) throw error;
      const text = `failed to rebase ${branch} on ${upstream} while preparing ${displayText(ref)} due to conflict`;
      throw new CodedError("failed_precondition", text, error.fields);
    });
    const objects = await draft.toPush(commitId, [upstream, branch], signal);
    await moveTargetRef(write, { ref, oldOid, newOid: commitId }, objects, "could", signal);
    await new CallerConsistency(deps, call).changed(name);
    return { commitId };
  };
}
