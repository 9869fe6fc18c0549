import { CodedError } from "../../../base/index.ts";
import { lastCommitOfPath } from "../../../operations/read/index.ts";
import { checkRevision } from "../../../refs/index.ts";
import { openForRead } from "../../../repository/index.ts";
import { type CallContext, type RequestOf, type ResponseOf, targetRepository } from "../../server/index.ts";
import type { ServicesDeps } from "../services-deps.ts";
import { readGitCommits } from "./commit-groups.ts";
import { localPath } from "./local-path.ts";

/** LastCommitForPath: the last commit that changed a path, or any path if it is the root. The response has no commit if there is none. */
export function lastCommitForPath(deps: Pick<ServicesDeps, "repositories" | "storageNames">) {
  return async (request: RequestOf<"LastCommitForPath">, call: CallContext): Promise<ResponseOf<"LastCommitForPath">> => {
    const name = targetRepository(request.repository, deps.storageNames);
    const revision = request.revision.toString("latin1");
    checkRevision(revision);
    const given = request.path.toString("latin1");
    const path = given === "/" ? "" : localPath(given);
    if (path === undefined) {
      throw new CodedError("invalid_argument", given.startsWith("/") ? "path is an absolute path" : "path escapes repository");
    }
    const isLiteral = request.literalPathspec || (request.globalOptions?.literalPathspecs ?? false);
    await using version = await openForRead(deps, name, call);
    const start = await version.describeObject(revision, { as: "commit" }, call.signal);
    if (!start) return {};
    const oid = await lastCommitOfPath(version, { commitOid: start.oid, path, isLiteral }, call.signal);
    for await (const [commit] of readGitCommits(version, [oid ? [oid] : []], call.signal)) if (commit) return { commit };
    return {};
  };
}
