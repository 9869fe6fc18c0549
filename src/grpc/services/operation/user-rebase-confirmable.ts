import { CodedError, toByteString } from "../../../base/index.ts";
import { mergeBase } from "../../../operations/read/index.ts";
import { Draft, RebaseConflict, rebaseCommits } from "../../../operations/write/index.ts";
import { checkRevision } from "../../../refs/index.ts";
import { HooksRefused, pushRef } from "../../../repository/index.ts";
import { type CallContext, DetailedError, type RequestOf, type ResponseOf, targetRepository } from "../../server/index.ts";
import { CallerConsistency } from "../caller-consistency.ts";
import { userCallerOf } from "../caller-of.ts";
import { checkRequired } from "../check-required.ts";
import { objectIdProblem } from "../object-id.ts";
import type { ServicesDeps } from "../services-deps.ts";
import { fetchStart } from "./fetch-start.ts";
import { nextMessage } from "./next-message.ts";
import { hookText, toRefusalError } from "./refusal-error.ts";
import { signatureOf } from "./signature.ts";

type Deps = Pick<ServicesDeps, "repositories" | "clock" | "storageNames" | "openStorage" | "lfs">;

const type = "gitaly.UserRebaseConfirmableError";

/** UserRebaseConfirmable: rebases a branch onto another one. The client gets the new tip's id, then confirms the branch update. */
export function userRebaseConfirmable(deps: Deps) {
  return async function* (
    requests: AsyncIterable<RequestOf<"UserRebaseConfirmable">>,
    call: CallContext,
  ): AsyncGenerator<ResponseOf<"UserRebaseConfirmable">> {
    const { signal } = call;
    const messages = requests[Symbol.asyncIterator]();
    const { header } = await nextMessage(messages);
    if (!header) throw new CodedError("invalid_argument", "empty UserRebaseConfirmableRequest.Header");
    const name = targetRepository(header.repository, deps.storageNames);
    checkRequired(header, { user: "empty User", branch: "empty Branch", branchSha: "empty BranchSha" });
    checkRequired(header, { remoteRepository: "empty RemoteRepository", remoteBranch: "empty RemoteBranch" });
    const { user, branchSha } = header;
    const remoteBranch = branchName(header.remoteBranch);
    await using write = await deps.repositories().write(name, signal, userCallerOf(call, header.repository, user));
    const problem = objectIdProblem(branchSha, write.base.objectFormat);
    if (problem !== undefined) throw new CodedError("not_found", problem);
    await using draft = await Draft.begin(write.base);
    const upstream = await fetchStart(deps, draft, { repository: header.remoteRepository, name: remoteBranch, target: name }, call);
    if (!(await draft.readCommit(branchSha, signal))) throw new CodedError("not_found", "reference not found", { branchSha });
    const base = header.baseCommitId || undefined;
    if (base !== undefined) await checkBase(draft, base, branchSha, signal);
    const committer = signatureOf(user, header.timestamp, deps.clock);
    const rebaseSha = await rebaseCommits(draft, { branch: branchSha, upstream, base, committer }, signal).catch((error: unknown) => {
      throw toRebaseError(error, [upstream, branchSha]);
    });
    yield { rebaseSha };
    const { apply } = await nextMessage(messages, "recv: EOF");
    if (!apply) throw new CodedError("failed_precondition", "rebase aborted by client");
    const update = { ref: `refs/heads/${header.branch.toString("latin1")}`, oldOid: branchSha, newOid: rebaseSha };
    const options = {
      ...(await draft.toPush(rebaseSha, [upstream, branchSha], signal)),
      pushOptions: header.gitPushOptions.map(toByteString),
    };
    await pushRef(write, update, [], signal, options).catch((error: unknown) => {
      throw toPushError(error);
    });
    await new CallerConsistency(deps, call).changed(name);
    yield { rebaseApplied: true };
  };
}

async function checkBase(draft: Draft, base: string, branch: string, signal: AbortSignal): Promise<void> {
  const problem = objectIdProblem(base, draft.objectFormat);
  if (problem !== undefined) throw new CodedError("invalid_argument", `invalid BaseCommitId: ${problem}`);
  if (!(await draft.readCommit(base, signal)))
    throw new CodedError("invalid_argument", "rebasing commits: resolving base commit: reference not found");
  if ((await mergeBase(draft, [base, branch], signal)) !== base) {
    throw new CodedError("failed_precondition", "rebasing commits: base commit is not an ancestor of branch");
  }
}

function branchName(bytes: Buffer): string {
  const name = bytes.toString("latin1");
  try {
    checkRevision(name);
  } catch (error) {
    if (!CodedError.is(error, "invalid_argument")) throw error;
    throw new CodedError("invalid_argument", "invalid branch name", error.fields);
  }
  return name;
}

function toRebaseError(error: unknown, conflictingCommitIds: string[]): unknown {
  if (error instanceof RebaseConflict) {
    const text = `rebasing commits: rebase: commit "${error.commit}": there are conflicting files`;
    const message = { rebaseConflict: { conflictingFiles: error.files.map((file) => Buffer.from(file, "latin1")), conflictingCommitIds } };
    return new DetailedError("failed_precondition", text, { type, message }, error.fields);
  }
  if (!CodedError.is(error, "git_failed") && !CodedError.is(error, "failed_precondition")) return error;
  return new CodedError("internal", `rebasing commits: ${error.message}`, error.fields);
}

function toPushError(error: unknown): unknown {
  if (error instanceof HooksRefused && error.refusal.by === "hook") {
    const hookMessage = hookText(error);
    const text = `access check: ${JSON.stringify(`running ${error.refusal.moment} hooks: ${hookMessage}`)}`;
    return new DetailedError("permission_denied", text, { type, message: { accessCheck: { errorMessage: hookMessage } } }, error.fields);
  }
  return toRefusalError(error, { ref: "updating ref with hooks: ", others: "updating ref with hooks: ", refCode: "internal" });
}
