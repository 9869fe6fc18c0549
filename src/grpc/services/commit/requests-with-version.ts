import type { Repository__Output } from "../../../proto/gen/gitaly/Repository.ts";
import { openForRead, type RepositoryVersion } from "../../../repository/index.ts";
import { type CallContext, targetRepository } from "../../server/index.ts";
import type { ServicesDeps } from "../services-deps.ts";

/** The requests of a call whose first request names the repository, each with the version that the whole call sees. */
export async function* requestsWithVersion<T extends { readonly repository: Repository__Output | null }>(
  deps: Pick<ServicesDeps, "repositories" | "storageNames">,
  requests: AsyncIterable<T>,
  call: CallContext,
): AsyncGenerator<{ readonly request: T; readonly version: RepositoryVersion }> {
  const iterator = requests[Symbol.asyncIterator]();
  const first = await iterator.next();
  const name = targetRepository(first.done ? null : first.value.repository, deps.storageNames);
  await using version = await openForRead(deps, name, call);
  for (let next = first; !next.done; next = await iterator.next()) yield { request: next.value, version };
}
