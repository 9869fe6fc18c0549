import { CodedError, displayText } from "../../../base/index.ts";
import { zeroOid } from "../../../refs/index.ts";
import { HooksRefused, pushRef } from "../../../repository/index.ts";
import { type CallContext, type RequestOf, type ResponseOf, targetRepository } from "../../server/index.ts";
import { CallerConsistency } from "../caller-consistency.ts";
import { userCallerOf } from "../caller-of.ts";
import type { ServicesDeps } from "../services-deps.ts";
import { expectedOldOid } from "./expected-old-oid.ts";
import { hookText, toRefusalError } from "./refusal-error.ts";

/** UserDeleteTag: deletes a tag. */
export function userDeleteTag(deps: Pick<ServicesDeps, "repositories" | "clock" | "storageNames">) {
  return async (request: RequestOf<"UserDeleteTag">, call: CallContext): Promise<ResponseOf<"UserDeleteTag">> => {
    const { repository, user } = request;
    const tagName = request.tagName.toString("latin1");
    const name = targetRepository(repository, deps.storageNames);
    if (tagName === "") throw new CodedError("invalid_argument", "empty tag name");
    if (!user) throw new CodedError("invalid_argument", "empty user");
    await using write = await deps.repositories().write(name, call.signal, userCallerOf(call, repository, user));
    const expected = await expectedOldOid(write.base, request.expectedOldOid, call.signal);
    const ref = `refs/tags/${tagName}`;
    const current = write.base.refs.get(ref);
    if (!current) throw new CodedError("failed_precondition", `tag not found: ${displayText(tagName)}`);
    const update = { ref, oldOid: expected ?? current.oid, newOid: zeroOid(write.base.objectFormat) };
    try {
      await pushRef(write, update, [], call.signal);
    } catch (error) {
      if (error instanceof HooksRefused && error.refusal.by === "hook") return { preReceiveError: hookText(error) };
      throw toRefusalError(error, {});
    }
    await new CallerConsistency(deps, call).changed(name);
    return {};
  };
}
