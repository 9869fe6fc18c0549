import { z } from "zod";
import type { ByteString } from "../../base/index.ts";
import type { RefEntry } from "../../refs/index.ts";
import type { WebAnswer } from "../../web/index.ts";
import type { ApiDeps } from "../api-deps.ts";
import { ApiFailure } from "../api-failure.ts";
import { jsonAnswer } from "../json-answer.ts";
import type { ApiRequest } from "../operation.ts";
import { addressOf } from "../page.ts";
import { oidShape } from "../shapes/commit.ts";
import { shownText, textShape } from "../shapes/text.ts";

/** The schema of what a client learns about its commit. */
export const newCommitShape = z
  .object({ id: oidShape("The commit's id."), ...textShape("branch", "The updated branch.") })
  .meta({ id: "NewCommit", description: "A new commit on a branch." });

/** Answers with the commit that a branch has now. */
export function newCommit(request: ApiRequest, deps: ApiDeps, branch: ByteString, id: string, status: 200 | 201): WebAnswer {
  return jsonAnswer({ id, ...shownText("branch", branch) }, { status, headers: { Location: addressOf(request, deps, "commit", id) } });
}

/** Refuses a request that was made for another commit than the branch has. Errors: `ApiFailure`. */
export function checkParent({ oid }: RefEntry, parent: string | undefined): void {
  if (parent === undefined || parent === oid) return;
  const message = "the branch is not at `parent`; review the new commits and retry with this id";
  throw new ApiFailure(409, message, { details: { parent: oid } });
}
