import type { ByteString } from "../base/index.ts";
import type { GitService } from "../git/index.ts";
import type { Repository__Output } from "../proto/gen/gitaly/Repository.ts";
import type { SmartHttpRequest } from "../repository/index.ts";
import { checkGitConfigOptions, type WishedConfig } from "./smart-http/git-config-options.ts";

/** GitLab keeps notes of its own in these refs, which are of no use to others. */
const notes = ["refs/keep-around", "refs/remotes", "refs/tmp"];
/** GitLab writes these refs by calls, and everybody may read them. */
const readOnly = ["refs/environments", "refs/merge-requests", "refs/pipelines"];

/** The directories of all refs that GitLab keeps for itself. */
export const internalRefPrefixes: readonly string[] = [...notes, ...readOnly];

/**
 * The refs that git's client neither sees nor changes, as values of `transfer.hideRefs`. Only GitLab names repositories in `gl_repository`; those of
 * others have no such refs.
 */
export function refsToHide(
  service: GitService,
  repository: Pick<Repository__Output, "glRepository"> | null,
  { hideRefs = [] }: WishedConfig = {},
  glRepository = "",
): readonly ByteString[] {
  if (!repository?.glRepository && glRepository === "") return hideRefs;
  return [...notes, ...(service === "git-receive-pack" ? readOnly : []), ...hideRefs];
}

/** What git's client may see and fetch. Errors: those of `checkGitConfigOptions`. */
export function openToFetches(
  repository: Pick<Repository__Output, "glRepository"> | null,
  gitConfigOptions: readonly string[],
): Pick<SmartHttpRequest, "hideRefs" | "onlyListed"> {
  const config = checkGitConfigOptions(gitConfigOptions);
  return { hideRefs: refsToHide("git-upload-pack", repository, config), onlyListed: config.onlyListed };
}
