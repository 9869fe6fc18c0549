import { CodedError } from "../../../base/index.ts";
import { commitStats as statsOf } from "../../../operations/read/index.ts";
import { checkRevision } from "../../../refs/index.ts";
import { openForRead } from "../../../repository/index.ts";
import { type CallContext, type RequestOf, type ResponseOf, targetRepository } from "../../server/index.ts";
import type { ServicesDeps } from "../services-deps.ts";

/** CommitStats: how many lines and files a commit changes against its first parent. */
export function commitStats(deps: Pick<ServicesDeps, "repositories" | "storageNames">) {
  return async (request: RequestOf<"CommitStats">, call: CallContext): Promise<ResponseOf<"CommitStats">> => {
    const name = targetRepository(request.repository, deps.storageNames);
    const revision = request.revision.toString("latin1");
    // A missing repository takes precedence over other errors.
    await using version = await openForRead(deps, name, call);
    checkRevision(revision);
    const commit = await version.describeObject(revision, { as: "commit" }, call.signal);
    // Gitaly's clients recognize a missing commit by this code. They would take NOT_FOUND for a missing repository.
    if (!commit) throw new CodedError("internal", "object not found");
    const { changedFiles: files, additions, deletions } = await statsOf(version, commit.oid, call.signal);
    return { oid: commit.oid, additions, deletions, files };
  };
}
