import { readMailmap } from "../../../operations/read/index.ts";
import { checkRevision } from "../../../refs/index.ts";
import { openForRead } from "../../../repository/index.ts";
import { type CallContext, type RequestOf, type ResponseOf, targetRepository } from "../../server/index.ts";
import type { ServicesDeps } from "../services-deps.ts";
import { parseCommit } from "./parse-commit.ts";

/** FindCommit: the commit that a revision names. The response has no commit if the revision names none. */
export function findCommit(deps: Pick<ServicesDeps, "repositories" | "storageNames">) {
  return async (request: RequestOf<"FindCommit">, call: CallContext): Promise<ResponseOf<"FindCommit">> => {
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
