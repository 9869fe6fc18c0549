import type { ByteString } from "../../../base/index.ts";
import type { RepositoryVersion } from "../../../repository/index.ts";
import { diffTree, type TreePair } from "./diff-tree.ts";

/** The text that `git diff` shows for two trees, or for some `paths` in them. Errors: `git_failed`. */
export function streamRawDiff(
  version: Pick<RepositoryVersion, "output">,
  { oldTree, newTree, paths }: TreePair & { readonly paths?: readonly ByteString[] },
  signal: AbortSignal,
): AsyncIterable<Uint8Array> {
  const flags = ["--patch", "--full-index", "--find-renames=50%"];
  return diffTree(version, { flags, revisions: [oldTree, newTree], ...(paths?.length ? { paths } : {}) }, signal);
}

/**
 * The commits in `oldCommit..newCommit` as `git format-patch` prints them, for `git am`; the whole history without `oldCommit`. Errors:
 * `git_failed`.
 */
export function formatPatch(
  version: Pick<RepositoryVersion, "output">,
  { oldCommit, newCommit }: { readonly oldCommit: string | undefined; readonly newCommit: string },
  signal: AbortSignal,
): AsyncIterable<Uint8Array> {
  const range =
    oldCommit === undefined ? { flags: ["--root"], revisions: [newCommit] } : { flags: [], revisions: [`${oldCommit}..${newCommit}`] };
  const flags = ["--stdout", "--signature=GitLab", "--no-ext-diff", "--no-textconv", ...range.flags];
  return version.output({ command: "format-patch", flags, revisions: range.revisions }, signal);
}
