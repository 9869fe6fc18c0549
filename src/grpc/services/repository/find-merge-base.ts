import { CodedError } from "../../../base/index.ts";
import { mergeBase } from "../../../operations/read/index.ts";
import { checkRevision } from "../../../refs/index.ts";
import { openForRead } from "../../../repository/index.ts";
import { type CallContext, type RequestOf, type ResponseOf, targetRepository } from "../../server/index.ts";
import type { ServicesDeps } from "../services-deps.ts";

/** Git compares each commit with all others. */
const maxRevisions = 1024;

/** FindMergeBase: the best common ancestor of commits. The id is empty if they have none, or if a revision names no commit. */
export function findMergeBase(deps: Pick<ServicesDeps, "repositories" | "storageNames">) {
  return async (request: RequestOf<"FindMergeBase">, call: CallContext): Promise<ResponseOf<"FindMergeBase">> => {
    const name = targetRepository(request.repository, deps.storageNames);
    const revisions = request.revisions.map((revision) => revision.toString("latin1"));
    if (revisions.length < 2) throw new CodedError("invalid_argument", "at least 2 revisions are required");
    if (revisions.length > maxRevisions) throw new CodedError("invalid_argument", "too many revisions", { limit: maxRevisions });
    for (const revision of revisions) checkRevision(revision);
    await using version = await openForRead(deps, name, call);
    const commits = await Promise.all(revisions.map((revision) => version.describeObject(revision, { as: "commit" }, call.signal)));
    const oids = commits.flatMap((commit) => commit?.oid ?? []);
    return { base: oids.length < commits.length ? "" : ((await mergeBase(version, oids, call.signal)) ?? "") };
  };
}
