import { listAll } from "../../../operations/read/index.ts";
import { openForRead, type RepositoryVersion } from "../../../repository/index.ts";
import { type CallContext, type RequestOf, type ResponseOf, targetRepository } from "../../server/index.ts";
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
    const oids = page(version, { after: pageToken, limit }, call.signal);
    for await (const commits of commitGroups(version, oids, call.signal)) yield { commits };
  };
}

/** As in Gitaly, a limit of 0 means all, and so does a negative one. */
async function* page(
  version: RepositoryVersion,
  { after, limit }: { readonly after: string; readonly limit: number },
  signal: AbortSignal,
): AsyncGenerator<readonly string[]> {
  let count = 0;
  let batch: string[] = [];
  for await (const { oid } of listAll(version, { type: "commit", isSorted: true }, signal)) {
    if (oid <= after) continue;
    batch.push(oid);
    if (++count === limit) break;
    if (batch.length < batchSize) continue;
    yield batch;
    batch = [];
  }
  yield batch;
}
