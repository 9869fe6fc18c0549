import type { ByteString } from "../../base/index.ts";
import type { GitService } from "../../git/index.ts";
import type { Repository__Output } from "../../proto/gen/gitaly/Repository.ts";
import type { SmartHttpRequest } from "../../repository/index.ts";
import { checkGitConfigOptions, type RequestedConfig } from "./smart-http/git-config-options.ts";

/** GitLab's internal refs that are hidden from all clients. */
const privatePrefixes = ["refs/keep-around", "refs/remotes", "refs/tmp"];
/** GitLab's internal refs that it writes through RPCs and that clients may read. */
const readOnlyPrefixes = ["refs/environments", "refs/merge-requests", "refs/pipelines"];

/** The prefixes of all of GitLab's internal refs. */
export const internalRefPrefixes: readonly string[] = [...privatePrefixes, ...readOnlyPrefixes];

/** The `transfer.hideRefs` values for a git client. Only GitLab sets `gl_repository`; other repositories have no internal refs. */
export function refsToHide(
  service: GitService,
  repository: Pick<Repository__Output, "glRepository"> | null,
  { hideRefs = [] }: RequestedConfig = {},
  glRepository = "",
): readonly ByteString[] {
  if (!repository?.glRepository && glRepository === "") return hideRefs;
  return [...privatePrefixes, ...(service === "git-receive-pack" ? readOnlyPrefixes : []), ...hideRefs];
}

/** What a git client may list and fetch. Errors: those of `checkGitConfigOptions`. */
export function fetchVisibility(
  repository: Pick<Repository__Output, "glRepository"> | null,
  gitConfigOptions: readonly string[],
): Pick<SmartHttpRequest, "hideRefs" | "onlyListed"> {
  const config = checkGitConfigOptions(gitConfigOptions);
  return { hideRefs: refsToHide("git-upload-pack", repository, config), onlyListed: config.onlyListed };
}
