import { CodedError } from "../../../base/index.ts";
import { countDiverging } from "../../../operations/read/index.ts";
import { checkRevision } from "../../../refs/index.ts";
import { openForRead } from "../../../repository/index.ts";
import { type CallContext, type RequestOf, type ResponseOf, targetRepository } from "../../server/index.ts";
import type { ServicesDeps } from "../services-deps.ts";

/** CountDivergingCommits: how many commits only `from` has in its history, and how many only `to` has. */
export function countDivergingCommits(deps: Pick<ServicesDeps, "repositories" | "storageNames">) {
  return async (request: RequestOf<"CountDivergingCommits">, call: CallContext): Promise<ResponseOf<"CountDivergingCommits">> => {
    if (request.from.length === 0 || request.to.length === 0) {
      throw new CodedError("invalid_argument", "from and to are both required");
    }
    const name = targetRepository(request.repository, deps.storageNames);
    const [from, to] = [request.from.toString("latin1"), request.to.toString("latin1")];
    checkRevision(from);
    checkRevision(to);
    await using version = await openForRead(deps, name, call);
    const [left, right] = await Promise.all([from, to].map((revision) => version.describeObject(revision, { as: "commit" }, call.signal)));
    if (!left || !right) throw new CodedError("failed_precondition", "a revision names no commit");
    const counts = await countDiverging(version, { left: left.oid, right: right.oid }, request.maxCount || undefined, call.signal);
    return { leftCount: counts.left, rightCount: counts.right };
  };
}
