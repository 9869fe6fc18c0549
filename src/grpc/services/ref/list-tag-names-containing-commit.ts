import type { CallContext, RequestOf, ResponseOf } from "../../server/index.ts";
import type { ServicesDeps } from "../services-deps.ts";
import { refsWithCommit } from "./refs-with-commit.ts";

/** ListTagNamesContainingCommit: the short names of the tags that contain a commit. */
export function listTagNamesContainingCommit(deps: Pick<ServicesDeps, "repositories" | "storageNames">) {
  return async function* (
    request: RequestOf<"ListTagNamesContainingCommit">,
    call: CallContext,
  ): AsyncGenerator<ResponseOf<"ListTagNamesContainingCommit">> {
    for await (const tagNames of refsWithCommit(deps, request, "refs/tags/", call)) yield { tagNames };
  };
}
