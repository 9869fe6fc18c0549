import { listAll } from "../../../operations/read/index.ts";
import { openForRead } from "../../../repository/index.ts";
import { type CallContext, type RequestOf, type ResponseOf, targetRepository } from "../../server/index.ts";
import { take } from "../blob/blob-items.ts";
import { chunkedAsync } from "../chunked.ts";
import type { ServicesDeps } from "../services-deps.ts";
import { commitGroups } from "./commit-groups.ts";

/** Commits per batched read. */
const batchSize = 256;

/** ListAllCommits: every commit of the repository, including unreachable ones, sorted by id. */
export function listAllCommits(deps: Pick<ServicesDeps, "repositories" | "storageNames">) {
  return async function* (request: RequestOf<"ListAllCommits">, call: CallContext): AsyncGenerator<ResponseOf<"ListAllCommits">> {
    const name = targetRepository(request.repository, deps.storageNames);
    await using version = await openForRead(deps, name, call);
    const { pageToken = "", limit = 0 } = request.paginationParams ?? {};
    const afterToken = (async function* () {
      for await (const { oid } of listAll(version, { type: "commit", isSorted: true }, call.signal)) if (oid > pageToken) yield oid;
    })();
    // As in Gitaly, a limit of 0 means all, and so does a negative one.
    const oids = chunkedAsync(take(afterToken, limit), () => 1, batchSize);
    for await (const commits of commitGroups(version, oids, call.signal)) yield { commits };
  };
}
