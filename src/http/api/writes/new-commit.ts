import * as z from "zod";
import type { ByteString } from "../../../base/index.ts";
import type { RefEntry } from "../../../refs/index.ts";
import type { WebResponse } from "../../site/index.ts";
import { ApiError } from "../api-error.ts";
import { jsonResponse } from "../json-response.ts";
import type { ApiDeps, ApiRequest } from "../operation.ts";
import { resourceUrl } from "../page.ts";
import { oidSchema } from "../schemas/commit.ts";
import { formatText, textSchema } from "../schemas/text.ts";

/** The response schema of a commit or merge. */
export const newCommitSchema = z
  .object({ id: oidSchema("The commit's id."), ...textSchema("branch", "The updated branch.") })
  .meta({ id: "NewCommit", description: "A new commit on a branch." });

/** Responds with the branch's current commit. */
export function newCommitResponse(request: ApiRequest, deps: ApiDeps, branch: ByteString, id: string, status: 200 | 201): WebResponse {
  return jsonResponse({ id, ...formatText("branch", branch) }, { status, headers: { Location: resourceUrl(request, deps, "commit", id) } });
}

/** Errors: `ApiError` if the branch is not at the expected parent. */
export function checkParent({ oid }: RefEntry, parent: string | undefined): void {
  if (parent === undefined || parent === oid) return;
  const message = "the branch is not at `parent`; review the new commits and retry with this id";
  throw new ApiError(409, message, { details: { parent: oid } });
}
