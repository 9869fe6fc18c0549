import { CodedError, toByteString } from "../../../base/index.ts";
import { isAncestor } from "../../../operations/read/index.ts";
import { checkRevision } from "../../../refs/index.ts";
import { openForRead } from "../../../repository/index.ts";
import { type CallContext, type RequestOf, type ResponseOf, targetRepository } from "../../server/index.ts";
import type { ServicesDeps } from "../services-deps.ts";

/** CommitIsAncestor: whether one commit is an ancestor of another, or equal to it. False for an unknown commit. */
export function commitIsAncestor(deps: Pick<ServicesDeps, "repositories" | "storageNames">) {
  return async (request: RequestOf<"CommitIsAncestor">, call: CallContext): Promise<ResponseOf<"CommitIsAncestor">> => {
    const name = targetRepository(request.repository, deps.storageNames);
    if (request.ancestorId === "") throw new CodedError("invalid_argument", "empty ancestor sha");
    if (request.childId === "") throw new CodedError("invalid_argument", "empty child sha");
    const revisions = [request.ancestorId, request.childId].map(toByteString);
    for (const revision of revisions) checkRevision(revision);
    await using version = await openForRead(deps, name, call);
    const [older, newer] = await Promise.all(revisions.map((revision) => version.describeObject(revision, { as: "commit" }, call.signal)));
    if (!older || !newer) return { value: false };
    return { value: await isAncestor(version, { older: older.oid, newer: newer.oid }, call.signal) };
  };
}
