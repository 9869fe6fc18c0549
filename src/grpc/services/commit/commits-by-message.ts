import { CodedError, toByteString } from "../../../base/index.ts";
import { checkRevisions, walkCommits } from "../../../operations/read/index.ts";
import { openForRead } from "../../../repository/index.ts";
import { type CallContext, type RequestOf, type ResponseOf, targetRepository } from "../../server/index.ts";
import { defaultBranch } from "../ref/default-branch.ts";
import type { ServicesDeps } from "../services-deps.ts";
import { commitGroups } from "./commit-groups.ts";
import { findRevisions } from "./find-revisions.ts";

/** CommitsByMessage: the commits whose message matches a case-insensitive basic regular expression. */
export function commitsByMessage(deps: Pick<ServicesDeps, "repositories" | "storageNames">) {
  return async function* (request: RequestOf<"CommitsByMessage">, call: CallContext): AsyncGenerator<ResponseOf<"CommitsByMessage">> {
    const name = targetRepository(request.repository, deps.storageNames);
    const revision = request.revision.toString("latin1");
    if (revision !== "") checkRevisions([revision]);
    if (request.query === "") throw new CodedError("invalid_argument", "empty Query");
    const path = request.path.toString("latin1");
    const filter = {
      messages: [toByteString(request.query)],
      ignoreCase: true,
      skip: Math.max(0, request.offset),
      maxCount: request.limit > 0 ? request.limit : undefined,
      paths: path === "" ? [] : [path],
      literalPaths: request.globalOptions?.literalPathspecs ?? false,
    };
    await using version = await openForRead(deps, name, call);
    const start = revision || defaultBranch(version);
    const found = start === undefined ? undefined : await findRevisions(version, [start], call.signal);
    if (!found) return;
    for await (const commits of commitGroups(version, walkCommits(version, found, filter, call.signal), call.signal)) yield { commits };
  };
}
