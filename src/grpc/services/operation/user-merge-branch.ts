import { CodedError } from "../../../base/index.ts";
import { Draft, MergeConflict, mergeCommits } from "../../../operations/write/index.ts";
import { pushRef, type RepositoryWrite } from "../../../repository/index.ts";
import { type CallContext, DetailedError, type RequestOf, type ResponseOf, targetRepository } from "../../server/index.ts";
import { CallerConsistency } from "../caller-consistency.ts";
import { userCallerOf } from "../caller-of.ts";
import { checkRequired } from "../check-required.ts";
import type { ServicesDeps } from "../services-deps.ts";
import { expectedOldOid } from "./expected-old-oid.ts";
import { nextMessage } from "./next-message.ts";
import { toRefusalError } from "./refusal-error.ts";
import { signatureOf } from "./signature.ts";

type Deps = Pick<ServicesDeps, "repositories" | "clock" | "storageNames" | "signer">;

const type = "gitaly.UserMergeBranchError";
const refusalFormat = { type, gitlab: "", hook: "", others: "target update: ", isBare: true, hasUpdate: true };

/** UserMergeBranch: merges a commit into a branch. The client gets the merge commit's id, then confirms the branch update. */
export function userMergeBranch(deps: Deps) {
  return async function* (
    requests: AsyncIterable<RequestOf<"UserMergeBranch">>,
    call: CallContext,
  ): AsyncGenerator<ResponseOf<"UserMergeBranch">> {
    const { signal } = call;
    const messages = requests[Symbol.asyncIterator]();
    const request = await nextMessage(messages);
    const name = targetRepository(request.repository, deps.storageNames);
    checkRequired(request, { user: "empty user" });
    const { user, message, squash } = request;
    checkRequired(user, { email: "empty user email", name: "empty user name" });
    checkRequired(request, { branch: "empty branch name", commitId: "empty commit ID", message: "empty message" });
    await using write = await deps.repositories().write(name, signal, userCallerOf(call, request.repository, user));
    const ref = `refs/heads/${request.branch.toString("latin1")}`;
    const ours = await tipOf(write, ref, request.expectedOldOid, signal);
    const committer = signatureOf(user, request.timestamp, deps.clock);
    await using draft = await Draft.begin(write.base);
    const theirs = await write.base.describeObject(request.commitId, { as: "commit" }, signal);
    if (!theirs) throw new CodedError("internal", `merge: no commit ${JSON.stringify(request.commitId.slice(0, 200))}`);
    const signer = request.sign ? deps.signer : undefined;
    const merge = { ours, theirs: theirs.oid, message, author: committer, committer, squash, signer };
    const commitId = await mergeCommits(draft, merge, signal).catch((error: unknown) => {
      throw toMergeError(error, [ours, theirs.oid]);
    });
    yield { commitId };
    const { apply } = await nextMessage(messages);
    if (!apply) throw new CodedError("failed_precondition", "merge aborted by client");
    const update = { ref, oldOid: ours, newOid: commitId };
    await pushRef(write, update, [], signal, await draft.toPush(commitId, [ours, theirs.oid], signal)).catch((error: unknown) => {
      throw toRefusalError(error, refusalFormat, user.glId);
    });
    await new CallerConsistency(deps, call).changed(name);
    yield { branchUpdate: { commitId } };
  };
}

/** The branch's expected tip, or else its current one. */
async function tipOf({ base }: RepositoryWrite, ref: string, expected: string, signal: AbortSignal): Promise<string> {
  const expectedOid = await expectedOldOid(base, expected, signal);
  const current = base.refs.get(ref);
  if (!current) throw new CodedError("not_found", "reference not found");
  return expectedOid ?? current.oid;
}

function toMergeError(error: unknown, conflictingCommitIds: string[]): unknown {
  if (CodedError.is(error, "git_failed")) return new CodedError("internal", "merge: git could not merge the commits", error.fields);
  if (!(error instanceof MergeConflict)) return error;
  const conflictingFiles = error.files.map((file) => Buffer.from(file, "latin1"));
  const message = { mergeConflict: { conflictingFiles, conflictingCommitIds } };
  return new DetailedError("failed_precondition", `merging commits: ${error.message}`, { type, message }, error.fields);
}
