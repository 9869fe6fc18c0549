import type { ListTagNamesContainingCommitRequest__Output } from "../../../proto/gen/gitaly/ListTagNamesContainingCommitRequest.ts";
import type { ListTagNamesContainingCommitResponse } from "../../../proto/gen/gitaly/ListTagNamesContainingCommitResponse.ts";
import type { CallContext } from "../../server/index.ts";
import type { ServicesDeps } from "../services-deps.ts";
import { refsWithCommit } from "./refs-with-commit.ts";

/** ListTagNamesContainingCommit: the short names of the tags that contain a commit. */
export function listTagNamesContainingCommit(deps: Pick<ServicesDeps, "repositories" | "storageNames">) {
  return async function* (
    request: ListTagNamesContainingCommitRequest__Output,
    call: CallContext,
  ): AsyncGenerator<ListTagNamesContainingCommitResponse> {
    for await (const tagNames of refsWithCommit(deps, request, "refs/tags/", call)) yield { tagNames };
  };
}
