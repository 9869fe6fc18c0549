import type { ByteString } from "../../../base/index.ts";
import { compileRefPattern, selectRefs, sortRefs } from "../../../operations/read/index.ts";
import type { RefEntry } from "../../../refs/index.ts";
import { openForRead, type RepositoryVersion } from "../../../repository/index.ts";
import { type CallContext, type RequestOf, type ResponseOf, targetRepository } from "../../server/index.ts";
import { withErrorPrefix } from "../error-prefix.ts";
import type { ServicesDeps } from "../services-deps.ts";
import { branchGroups } from "./branch-groups.ts";
import { checkExcluded, checkPatternSizes } from "./check-patterns.ts";
import { pageTokenErrorPrefix, paginateRefs, seekToPage, takeRefPage } from "./ref-page.ts";

/** FindLocalBranches: the branches with their commits, by name or by the date of the commit. */
export function findLocalBranches(deps: Pick<ServicesDeps, "repositories" | "storageNames">) {
  return async function* (request: RequestOf<"FindLocalBranches">, call: CallContext): AsyncGenerator<ResponseOf<"FindLocalBranches">> {
    const name = targetRepository(request.repository, deps.storageNames);
    const excluded = request.excludePatterns.map((pattern) => pattern.toString("latin1"));
    checkPatternSizes(excluded, "exclude_patterns");
    checkExcluded(excluded, "refs/heads/");
    const { signal } = call;

    await using version = await openForRead(deps, name, call);
    const page = await pageOf(version, request, excluded, signal);
    for await (const group of branchGroups(version, page, signal)) {
      yield { localBranches: group.map((branch) => ({ name: branch.name, targetCommit: branch.commit })) };
    }
  };
}

async function pageOf(
  version: RepositoryVersion,
  { sortBy, paginationParams }: RequestOf<"FindLocalBranches">,
  excluded: readonly ByteString[],
  signal: AbortSignal,
): Promise<readonly RefEntry[]> {
  const isByName = sortBy === "NAME";
  const take = (refs: Iterable<RefEntry>) => withErrorPrefix(pageTokenErrorPrefix, () => takeRefPage(refs, paginationParams));
  if (isByName && excluded.length === 0) {
    return take(withErrorPrefix(pageTokenErrorPrefix, () => seekToPage(version.refs, "refs/heads/", paginationParams)));
  }
  const branches = compileRefPattern("refs/heads/");
  const selection = { patterns: [branches], excluded: excluded.map((pattern) => compileRefPattern(pattern)), ignoreCase: false };
  const selected = await selectRefs(version.refs, selection, signal);
  if (isByName) return take(selected);
  const byDate = { by: "committer", descending: sortBy === "UPDATED_DESC" } as const;
  const sorted = await sortRefs(selected, byDate, version, signal);
  return withErrorPrefix(pageTokenErrorPrefix, () => paginateRefs(sorted, paginationParams, undefined).page);
}
