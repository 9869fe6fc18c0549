import { CodedError, toByteString } from "../../../base/index.ts";
import { applyPatches, Draft, PatchRefused } from "../../../operations/write/index.ts";
import { isZeroOid, zeroOid } from "../../../refs/index.ts";
import { HooksRefused, pushRef, type RepositoryVersion } from "../../../repository/index.ts";
import { type CallContext, type RequestOf, type ResponseOf, targetRepository } from "../../server/index.ts";
import { CallerConsistency } from "../caller-consistency.ts";
import { userCallerOf } from "../caller-of.ts";
import { checkRequired } from "../check-required.ts";
import { objectIdProblem } from "../object-id.ts";
import { defaultBranch } from "../ref/default-branch.ts";
import { bodyAfterFirst } from "../request-body.ts";
import type { ServicesDeps } from "../services-deps.ts";
import { refusedByHook, toRefusalError } from "./refusal-error.ts";
import { signatureOf } from "./signature.ts";

const type = "gitaly.UserApplyPatchError";
const noBytes = Buffer.alloc(0);

/** UserApplyPatch: commits mailed patches to a branch, which is created from the default branch if it does not exist. */
export function userApplyPatch(deps: Pick<ServicesDeps, "repositories" | "clock" | "storageNames">) {
  return async (requests: AsyncIterable<RequestOf<"UserApplyPatch">>, call: CallContext): Promise<ResponseOf<"UserApplyPatch">> => {
    const { signal } = call;
    const messages = requests[Symbol.asyncIterator]();
    const first = await messages.next();
    const header = first.done ? undefined : first.value.header;
    if (!header) throw new CodedError("invalid_argument", "empty UserApplyPatch_Header");
    const name = targetRepository(header.repository, deps.storageNames);
    checkRequired(header, { user: "missing User", targetBranch: "missing Branch" });
    const committer = signatureOf(header.user, header.timestamp, deps.clock);
    await using write = await deps.repositories().write(name, signal, userCallerOf(call, header.repository, header.user));
    const { base } = write;
    const ref = `refs/heads/${header.targetBranch.toString("latin1")}`;
    const tip = base.refs.get(ref)?.oid;
    const onto = tip ?? base.refs.get(defaultBranch(base) ?? base.head)?.oid;
    if (onto === undefined) throw new CodedError("internal", "no default branch");
    const oldOid = (await expectedValue(base, header.expectedOldOid, signal)) ?? tip ?? zeroOid(base.objectFormat);
    await using draft = await Draft.begin(base);
    const mails = bodyAfterFirst(messages, ({ patches }) => patches ?? noBytes);
    const newOid = await applyPatches(draft, { onto, committer, mails }, signal).catch((error: unknown) => {
      throw toPatchError(error);
    });
    await pushRef(write, { ref, oldOid, newOid }, [], signal, await draft.toPush(newOid, [onto], signal)).catch((error: unknown) => {
      throw toPushError(error);
    });
    await new CallerConsistency(deps, call).changed(name);
    return { branchUpdate: { commitId: newOid, branchCreated: tip === undefined } };
  };
}

/** Like `expectedOldOid`, with this RPC's errors. */
async function expectedValue(base: RepositoryVersion, text: string, signal: AbortSignal): Promise<string | undefined> {
  if (text === "") return undefined;
  const problem = objectIdProblem(toByteString(text), base.objectFormat);
  if (problem !== undefined) throw new CodedError("internal", `expected old object id not expected SHA format: ${problem}`);
  if (isZeroOid(text) || (await base.describeObject(text, {}, signal))) return text;
  throw new CodedError("internal", "expected old object cannot be resolved: reference not found");
}

function toPatchError(error: unknown): unknown {
  if (error instanceof PatchRefused) {
    const text = `Patch failed at ${String(error.at).padStart(4, "0")} ${error.subject}`;
    return new CodedError("failed_precondition", text, error.fields);
  }
  if (!CodedError.is(error, "git_failed") && !CodedError.is(error, "invalid_argument")) return error;
  return new CodedError("internal", `apply patch: ${error.message}`, error.fields);
}

function toPushError(error: unknown): unknown {
  if (error instanceof HooksRefused && error.refusal.by === "hook") return refusedByHook(error, { type, text: "denied by custom hooks" });
  return toRefusalError(error, { ref: "update reference: ", others: "update reference: ", refCode: "internal" });
}
