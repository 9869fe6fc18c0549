import type { RepositoryVersion } from "../../../repository/index.ts";
import { readLines } from "../read-lines.ts";

/** Without a common ancestor, git exits with 1 and prints nothing. */
const goodExits = [0, 1];

/** The best common ancestor of the first commit and a merge of all others; undefined if there is none. */
export async function mergeBase(
  version: Pick<RepositoryVersion, "output">,
  oids: readonly string[],
  signal: AbortSignal,
): Promise<string | undefined> {
  if (new Set(oids).size === 1) return oids[0];
  for await (const lines of readLines(version.output({ command: "merge-base", flags: [], revisions: oids, goodExits }, signal)))
    return lines[0];
  return undefined;
}

/** Whether `older` is `newer` or one of its ancestors. */
export async function isAncestor(
  version: Pick<RepositoryVersion, "output">,
  { older, newer }: { readonly older: string; readonly newer: string },
  signal: AbortSignal,
): Promise<boolean> {
  return (await mergeBase(version, [older, newer], signal)) === older;
}
