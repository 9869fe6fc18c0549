import { type ByteString, CodedError } from "../../../base/index.ts";
import { compileRefPattern, selectRefs } from "../../../operations/read/index.ts";
import { openForRead, type RepositoryVersion } from "../../../repository/index.ts";
import { type CallContext, type RequestOf, type ResponseOf, targetRepository } from "../../server/index.ts";
import { quoted } from "../quoted.ts";
import type { ServicesDeps } from "../services-deps.ts";
import { branchGroups } from "./branch-groups.ts";

/** FindBranch: a branch, by its short name, with its commit. The response is empty if there is no such branch. */
export function findBranch(deps: Pick<ServicesDeps, "repositories" | "storageNames">) {
  return async (request: RequestOf<"FindBranch">, call: CallContext): Promise<ResponseOf<"FindBranch">> => {
    const name = targetRepository(request.repository, deps.storageNames);
    if (request.name.length === 0) throw new CodedError("invalid_argument", "Branch name cannot be empty");
    await using version = await openForRead(deps, name, call);
    const fullName = `refs/heads/${request.name.toString("latin1")}`;
    const ref = version.refs.get(fullName);
    if (!ref) {
      await refusePattern(version, fullName, call.signal);
      return {};
    }
    for await (const [branch] of branchGroups(version, [ref], call.signal)) {
      if (branch) return { branch: { name: request.name, targetCommit: branch.commit } };
    }
    return {};
  };
}

/** This error tells clients that the name is ambiguous. Errors: `invalid_argument` if `name` is a glob that matches a branch. */
async function refusePattern({ refs }: Pick<RepositoryVersion, "refs">, name: ByteString, signal: AbortSignal): Promise<void> {
  const pattern = compileRefPattern(name);
  if (!pattern.isGlob) return;
  const [match] = await selectRefs(refs, { patterns: [pattern], excluded: [], ignoreCase: false }, signal);
  if (!match) return;
  throw new CodedError("invalid_argument", `target reference is ambiguous: reference is ambiguous: conflicts with ${quoted(match.name)}`);
}
