import { CodedError } from "../../../base/index.ts";
import { Draft } from "../../../operations/write/index.ts";
import { checkRevision } from "../../../refs/index.ts";
import { RefRefused, writeRefs } from "../../../repository/index.ts";
import { type CallContext, type RequestOf, type ResponseOf, targetRepository } from "../../server/index.ts";
import { CallerConsistency } from "../caller-consistency.ts";
import { expectedOldOid } from "../operation/expected-old-oid.ts";
import { fetchStart } from "../operation/fetch-start.ts";
import { refProblemTexts } from "../ref-problem-texts.ts";
import type { ServicesDeps } from "../services-deps.ts";

type Deps = Pick<ServicesDeps, "repositories" | "clock" | "storageNames" | "openStorage" | "lfs" | "logger">;

/** FetchSourceBranch: fetches a branch of another repository into a ref. No hooks run. */
export function fetchSourceBranch(deps: Deps) {
  return async (request: RequestOf<"FetchSourceBranch">, call: CallContext): Promise<ResponseOf<"FetchSourceBranch">> => {
    const { signal } = call;
    const name = targetRepository(request.repository, deps.storageNames);
    const [branch, ref] = [request.sourceBranch, request.targetRef].map((bytes) => bytes.toString("latin1")) as [string, string];
    checkRevision(branch);
    checkRevision(ref);
    let oldOid: string | undefined;
    let newOid: string;
    {
      await using write = await deps.repositories().write(name, signal, call.caller);
      oldOid = await expectedOldOid(write.base, request.expectedTargetOldOid, signal, { mayBeZero: true });
      await using draft = await Draft.begin(write.base);
      try {
        newOid = await fetchStart(deps, draft, { repository: request.sourceRepository, name: branch, target: name }, call);
      } catch (error) {
        if (!isMissing(error)) throw error;
        if (CodedError.is(error, "git_failed"))
          deps.logger.warn("the source branch cannot be fetched", { relativePath: name.relativePath, error });
        return { result: false };
      }
      if (draft.hasFetched) await write.keep(draft.pack(newOid, [], signal), signal);
    }
    await writeRefs(deps.repositories(), name, () => [{ ref, newOid, oldOid }], signal, call.caller).catch((error: unknown) => {
      if (!(error instanceof RefRefused)) throw error;
      const reason = error.problem === "other" ? error.fields["reason"] : refProblemTexts[error.problem];
      throw new CodedError("internal", `commit: ${reason}`, error.fields);
    });
    await new CallerConsistency(deps, call).changed(name);
    return { result: true };
  };
}

/** Whether Gitaly reports this failure as a result of false. */
function isMissing(error: unknown): boolean {
  // An error from another server does not mean that the branch is missing.
  if (!CodedError.is(error) || "grpcCode" in error.fields) return false;
  return "isUnknownStart" in error.fields || error.code === "repository_not_found" || error.code === "git_failed";
}
