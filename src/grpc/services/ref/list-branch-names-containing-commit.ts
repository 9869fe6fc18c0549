import type { CallContext, RequestOf, ResponseOf } from "../../server/index.ts";
import type { ServicesDeps } from "../services-deps.ts";
import { refsWithCommit } from "./refs-with-commit.ts";

/** ListBranchNamesContainingCommit: the short names of the branches that contain a commit. */
export function listBranchNamesContainingCommit(deps: Pick<ServicesDeps, "repositories" | "storageNames">) {
  return async function* (
    request: RequestOf<"ListBranchNamesContainingCommit">,
    call: CallContext,
  ): AsyncGenerator<ResponseOf<"ListBranchNamesContainingCommit">> {
    for await (const branchNames of refsWithCommit(deps, request, "refs/heads/", call)) yield { branchNames };
  };
}
