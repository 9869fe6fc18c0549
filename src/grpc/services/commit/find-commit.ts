import { readMailmap } from "../../../operations/read/index.ts";
import type { FindCommitRequest__Output } from "../../../proto/gen/gitaly/FindCommitRequest.ts";
import type { FindCommitResponse } from "../../../proto/gen/gitaly/FindCommitResponse.ts";
import { checkRevision } from "../../../refs/index.ts";
import { openForRead } from "../../../repository/index.ts";
import { type CallContext, targetRepository } from "../../server/index.ts";
import type { ServicesDeps } from "../services-deps.ts";
import { parseCommit } from "./parse-commit.ts";

/** FindCommit: the commit that a revision names. The response has no commit if the revision names none. */
export function findCommit(deps: Pick<ServicesDeps, "repositories" | "storageNames">) {
  return async (request: FindCommitRequest__Output, call: CallContext): Promise<FindCommitResponse> => {
    const name = targetRepository(request.repository, deps.storageNames);
    const revision = request.revision.toString("latin1");
    checkRevision(revision);
    await using version = await openForRead(deps, name, call);
    const commit = await version.readObject(revision, { as: "commit" }, call.signal);
    if (!commit) return {};
    const mailmap = await readMailmap(version, call.signal);
    return { commit: parseCommit(commit.oid, commit.content, { trailers: request.trailers, mailmap }) };
  };
}
