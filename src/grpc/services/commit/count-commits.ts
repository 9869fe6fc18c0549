import { CodedError } from "../../../base/index.ts";
import { checkRevisions, countCommits as count } from "../../../operations/read/index.ts";
import { openForRead } from "../../../repository/index.ts";
import { type CallContext, type RequestOf, type ResponseOf, targetRepository } from "../../server/index.ts";
import { byteStrings } from "../byte-strings.ts";
import { withErrorPrefix } from "../error-prefix.ts";
import type { ServicesDeps } from "../services-deps.ts";
import { findRevisions, timeLimits } from "./find-revisions.ts";

/** CountCommits: the number of commits in a history; 0 for an unknown revision. */
export function countCommits(deps: Pick<ServicesDeps, "repositories" | "storageNames">) {
  return async (request: RequestOf<"CountCommits">, call: CallContext): Promise<ResponseOf<"CountCommits">> => {
    const name = targetRepository(request.repository, deps.storageNames);
    const revisions = await revisionsOf(request);
    const path = request.path.toString("latin1");
    const filter = {
      ...timeLimits(request),
      maxCount: request.maxCount || undefined,
      firstParent: request.firstParent,
      paths: path === "" ? [] : [path],
      literalPaths: request.globalOptions?.literalPathspecs ?? false,
    };
    await using version = await openForRead(deps, name, call);
    const found = await findRevisions(version, revisions, call.signal);
    return { count: found ? await count(version, found, filter, call.signal) : 0 };
  };
}

/** `revision` and `all` are from older clients. */
async function revisionsOf({ revisions, revision, all }: RequestOf<"CountCommits">): Promise<readonly string[]> {
  if (revisions.length > 0)
    return await byteStrings(revisions, (each) => withErrorPrefix("invalid revision", () => checkRevisions([each])));
  if (all) return ["--all"];
  if (revision.length === 0) throw new CodedError("invalid_argument", "empty Revision and false All");
  return await byteStrings([revision], (each) => checkRevisions([each]));
}
