import type { ListBranchNamesContainingCommitRequest__Output } from "../../../proto/gen/gitaly/ListBranchNamesContainingCommitRequest.ts";
import type { ListBranchNamesContainingCommitResponse } from "../../../proto/gen/gitaly/ListBranchNamesContainingCommitResponse.ts";
import type { CallContext } from "../../server/index.ts";
import type { ServicesDeps } from "../services-deps.ts";
import { refsWithCommit } from "./refs-with-commit.ts";

/** ListBranchNamesContainingCommit: the short names of the branches that contain a commit. */
export function listBranchNamesContainingCommit(deps: Pick<ServicesDeps, "repositories" | "storageNames">) {
  return async function* (
    request: ListBranchNamesContainingCommitRequest__Output,
    call: CallContext,
  ): AsyncGenerator<ListBranchNamesContainingCommitResponse> {
    for await (const branchNames of refsWithCommit(deps, request, "refs/heads/", call)) yield { branchNames };
  };
}
