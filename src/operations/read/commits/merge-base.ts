import { runInSlices } from "../../../base/index.ts";
import { type CommitGraph, readLines } from "../../../git/index.ts";
import type { RepositoryVersion } from "../../../repository/index.ts";
import { bestCommonAncestors, maxNewerForWalk, reaches } from "./graph-walks.ts";

/** A draft has commits that only git can read, so it has no graph. */
type History = Pick<RepositoryVersion, "output"> & Partial<Pick<RepositoryVersion, "commitGraph">>;

/** Without a common ancestor, git exits with 1 and prints nothing. */
const goodExits = [0, 1];

/** The best common ancestor of the first commit and a merge of all others; undefined if there is none. The commits must exist. */
export async function mergeBase(history: History, oids: readonly string[], signal: AbortSignal): Promise<string | undefined> {
  if (new Set(oids).size === 1) return oids[0];
  const pair = oids.length === 2 ? await inGraph(history, oids, signal) : undefined;
  if (pair) {
    const [base, ...others] = await runInSlices(bestCommonAncestors(...pair), signal);
    // Among equally good ones, the choice is git's.
    if (others.length === 0) return base === undefined ? undefined : pair[0].oid(base);
  }
  return await mergeBaseByGit(history, oids, signal);
}

/** Whether `older` is `newer` or one of its ancestors. The commits must exist. */
export async function isAncestor(
  history: History,
  { older, newer }: { readonly older: string; readonly newer: string },
  signal: AbortSignal,
): Promise<boolean> {
  if (older === newer) return true;
  const pair = await inGraph(history, [newer, older], signal);
  return pair ? await runInSlices(reaches(...pair), signal) : (await mergeBaseByGit(history, [older, newer], signal)) === older;
}

async function inGraph(history: History, tips: readonly string[], signal: AbortSignal): Promise<[CommitGraph, number, number] | undefined> {
  const graph = await history.commitGraph?.({ tips, maxNewer: maxNewerForWalk }, signal);
  return graph && [graph, ...(tips.map((oid) => graph.positionOf(oid)) as [number, number])];
}

async function mergeBaseByGit(history: History, oids: readonly string[], signal: AbortSignal): Promise<string | undefined> {
  for await (const [base] of readLines(history.output({ command: "merge-base", flags: [], revisions: oids, goodExits }, signal)))
    return base;
  return undefined;
}
