import { compileRefPattern, refsMergedInto, selectRefs } from "../../../operations/read/index.ts";
import type { RefEntry } from "../../../refs/index.ts";
import { openForRead, type RepositoryVersion } from "../../../repository/index.ts";
import { type CallContext, type RequestOf, type ResponseOf, targetRepository } from "../../server/index.ts";
import type { ServicesDeps } from "../services-deps.ts";
import { branchGroups } from "./branch-groups.ts";
import { checkPatternSizes } from "./check-patterns.ts";
import { defaultBranch } from "./default-branch.ts";

/** FindAllBranches: local and remote branches with their commits; on request only those that are merged into the default branch. */
export function findAllBranches(deps: Pick<ServicesDeps, "repositories" | "storageNames">) {
  return async function* (request: RequestOf<"FindAllBranches">, call: CallContext): AsyncGenerator<ResponseOf<"FindAllBranches">> {
    const name = targetRepository(request.repository, deps.storageNames);
    const wanted = request.mergedOnly ? request.mergedBranches.map((pattern) => pattern.toString("latin1")).filter(Boolean) : [];
    checkPatternSizes(wanted, "merged_branches");
    const patterns = (wanted.length > 0 ? wanted : ["refs/heads/", "refs/remotes/"]).map((pattern) => compileRefPattern(pattern));

    await using version = await openForRead(deps, name, call);
    const refs = await selectRefs(version.refs, { patterns, excluded: [], ignoreCase: false }, call.signal);
    const listed = request.mergedOnly ? await merged(version, refs, call.signal) : refs;
    for await (const group of branchGroups(version, listed, call.signal)) {
      yield { branches: group.map((branch) => ({ name: branch.name, target: branch.commit })) };
    }
  };
}

async function merged(version: RepositoryVersion, refs: readonly RefEntry[], signal: AbortSignal): Promise<readonly RefEntry[]> {
  const branch = defaultBranch(version);
  const target = branch === undefined ? undefined : version.refs.get(branch);
  return target ? await refsMergedInto(version, refs, target.oid, signal) : [];
}
