import { checkRevisions, walkCommits } from "../../../operations/read/index.ts";
import { openForRead } from "../../../repository/index.ts";
import { type CallContext, type RequestOf, type ResponseOf, targetRepository } from "../../server/index.ts";
import type { ServicesDeps } from "../services-deps.ts";
import { commitGroups } from "./commit-groups.ts";
import { findRevisions, walkOrders } from "./find-revisions.ts";

/** FindAllCommits: the history of a revision, or of all branches if it names none. An unknown revision has no history. */
export function findAllCommits(deps: Pick<ServicesDeps, "repositories" | "storageNames">) {
  return async function* (request: RequestOf<"FindAllCommits">, call: CallContext): AsyncGenerator<ResponseOf<"FindAllCommits">> {
    const name = targetRepository(request.repository, deps.storageNames);
    const revisions = [request.revision.toString("latin1") || "--branches"];
    checkRevisions(revisions);
    const filter = {
      order: walkOrders[request.order],
      maxCount: request.maxCount > 0 ? request.maxCount : undefined,
      skip: Math.max(0, request.skip),
    };
    await using version = await openForRead(deps, name, call);
    const found = await findRevisions(version, revisions, call.signal);
    if (!found) return;
    for await (const commits of commitGroups(version, walkCommits(version, found, filter, call.signal), call.signal)) yield { commits };
  };
}
