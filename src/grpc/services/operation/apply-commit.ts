import { CodedError } from "../../../base/index.ts";
import { isAncestor } from "../../../operations/read/index.ts";
import { type CommitToPick, Draft, MergeConflict } from "../../../operations/write/index.ts";
import type { OperationBranchUpdate } from "../../../proto/gen/gitaly/OperationBranchUpdate.ts";
import type { UserRevertRequest__Output } from "../../../proto/gen/gitaly/UserRevertRequest.ts";
import { zeroOid } from "../../../refs/index.ts";
import { HooksRefused, pushRef } from "../../../repository/index.ts";
import { type CallContext, DetailedError, targetRepository } from "../../server/index.ts";
import { CallerConsistency } from "../caller-consistency.ts";
import { userCallerOf } from "../caller-of.ts";
import { checkRequired } from "../check-required.ts";
import { hasBranches } from "../has-branches.ts";
import type { ServicesDeps } from "../services-deps.ts";
import { expectedOldOid } from "./expected-old-oid.ts";
import { fetchStart } from "./fetch-start.ts";
import { toRefusalError } from "./refusal-error.ts";
import { signatureOf } from "./signature.ts";

/** What differs between UserCherryPick and UserRevert. */
export interface ApplyRules {
  /** The full name of the RPC's error detail type. */
  readonly type: string;
  /** The prefix of error messages. */
  readonly name: "cherry-pick" | "revert";
  /** The error message for an unknown commit. */
  missing(id: string): string;
  readonly conflict: string;
  /** The error detail's fields for a conflict, and for a branch that has diverged. */
  readonly fields: { readonly conflict: string; readonly diverged: string };
  /** Creates the new commit. Undefined if it would be empty. */
  make(draft: Draft, pick: Omit<CommitToPick, "author">, signal: AbortSignal): Promise<string | undefined>;
  refusedByHook(error: HooksRefused): CodedError;
}

/** The fields that both requests have. */
type Request = UserRevertRequest__Output;

/** Cherry-picks or reverts a commit on a branch, which is created if it does not exist. */
export async function applyCommit(
  deps: Pick<ServicesDeps, "repositories" | "clock" | "storageNames" | "signer" | "openStorage" | "lfs">,
  request: Request,
  call: CallContext,
  rules: ApplyRules,
): Promise<OperationBranchUpdate> {
  const { signal } = call;
  const name = targetRepository(request.repository, deps.storageNames);
  checkRequired(request, { user: "empty User", commit: "empty Commit", branchName: "empty BranchName", message: "empty Message" });
  const { user, branchName, startBranchName, message } = request;
  await using write = await deps.repositories().write(name, signal, userCallerOf(call, request.repository, user));
  const { base } = write;
  await using draft = await Draft.begin(base);
  const start = (startBranchName.length > 0 ? startBranchName : branchName).toString("latin1");
  const onto = await fetchStart(deps, draft, { repository: request.startRepository, name: start, target: name }, call);
  const committer = signatureOf(user, request.timestamp, deps.clock);
  const picked = await draft.readCommit(request.commit.id, signal);
  if (!picked) throw new CodedError("not_found", rules.missing(request.commit.id));
  const signer = request.sign ? deps.signer : undefined;
  const created = await rules.make(draft, { picked, onto, committer, message, signer }, signal).catch((error: unknown) => {
    throw toChangeError(error, rules);
  });
  if (created === undefined) throw emptyResultError(rules);
  const newOid = request.dryRun ? onto : created;
  const ref = `refs/heads/${branchName.toString("latin1")}`;
  const oldOid = (await expectedOldOid(base, request.expectedOldOid, signal)) ?? base.refs.get(ref)?.oid;
  if (oldOid !== undefined && !(await isAncestor(draft, { older: oldOid, newer: newOid }, signal)))
    throw divergedError(rules, oldOid, newOid);
  const update = { ref, oldOid: oldOid ?? zeroOid(base.objectFormat), newOid };
  await pushRef(write, update, [], signal, await draft.toPush(newOid, [onto], signal)).catch((error: unknown) => {
    throw toPushError(error, rules);
  });
  await new CallerConsistency(deps, call).changed(name);
  return { commitId: newOid, branchCreated: oldOid === undefined, repoCreated: !hasBranches(base) };
}

function toChangeError(error: unknown, { type, name, conflict, fields }: ApplyRules): unknown {
  if (error instanceof MergeConflict) {
    const message = { [fields.conflict]: { conflictingFiles: error.files.map((file) => Buffer.from(file, "latin1")) } };
    return new DetailedError("failed_precondition", conflict, { type, message }, error.fields);
  }
  if (CodedError.is(error, "git_failed") || CodedError.is(error, "failed_precondition")) {
    return new CodedError("internal", `${name}: ${error.message}`, error.fields);
  }
  return error;
}

function emptyResultError({ type, name }: ApplyRules): CodedError {
  const text = `${name}: could not apply because the result was empty`;
  return new DetailedError("failed_precondition", text, { type, message: { changesAlreadyApplied: {} } });
}

function divergedError({ type, name, fields }: ApplyRules, parent: string, child: string): CodedError {
  const message = { [fields.diverged]: { parentRevision: Buffer.from(parent), childRevision: Buffer.from(child) } };
  return new DetailedError("failed_precondition", `${name}: branch diverged`, { type, message });
}

function toPushError(error: unknown, rules: ApplyRules): unknown {
  if (error instanceof HooksRefused && error.refusal.by === "hook") return rules.refusedByHook(error);
  return toRefusalError(error, { ref: "update reference with hooks: ", others: "update reference with hooks: ", refCode: "internal" });
}
