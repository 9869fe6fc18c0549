import type { Steps } from "../../../base/index.ts";
import type { CommitGraph } from "../../../git/index.ts";

/** Beyond so many commits outside the commit-graph files, git does a single walk faster than they are read. */
export const maxNewerForWalk = 2000;

/** A commit costs a small fraction of an ordinary item of a slice. */
const commitsPerStep = 1024;
const itemsPerStep = 32;

/** Where a walk stops. */
interface Bounds {
  readonly minLevel?: number;
  readonly maxCount?: number;
}

/** Marks the history of `tips` in `seen`, without going through marked commits. Returns how many it has marked. */
function* mark(graph: CommitGraph, tips: readonly number[], seen: Uint8Array, bounds: Bounds = {}): Steps<number> {
  const { minLevel = 0, maxCount = graph.size } = bounds;
  const stack = [...tips];
  let count = 0;
  for (let commit = stack.pop(); commit !== undefined && count < maxCount; commit = stack.pop()) {
    if (seen[commit] === 1) continue;
    seen[commit] = 1;
    if (++count % commitsPerStep === 0) yield itemsPerStep;
    if (graph.level(commit) <= minLevel) continue;
    for (let nth = 0, parent = graph.parent(commit, 0); parent !== undefined; parent = graph.parent(commit, ++nth)) stack.push(parent);
  }
  return count;
}

/** The number of commits in the history of `included` that are not in the history of `excluded`, up to `maxCount`. */
export function* countReachable(
  graph: CommitGraph,
  included: readonly number[],
  excluded: readonly number[],
  maxCount = graph.size,
): Steps<number> {
  const seen = new Uint8Array(graph.size);
  yield* mark(graph, excluded, seen);
  return yield* mark(graph, included, seen, { maxCount });
}

/** Whether `older` is `newer` or one of its ancestors. */
export function* reaches(graph: CommitGraph, newer: number, older: number): Steps<boolean> {
  const seen = new Uint8Array(graph.size);
  yield* mark(graph, [newer], seen, { minLevel: graph.level(older) });
  return seen[older] === 1;
}

const [fromLeft, fromRight, belowBase] = [1, 2, 4];

/** The common ancestors of two commits that are not ancestors of another common one. */
export function* bestCommonAncestors(graph: CommitGraph, left: number, right: number): Steps<readonly number[]> {
  const flags = new Uint8Array(graph.size);
  /** The commits to visit. Going down level by level, each is visited after all its children. */
  const byLevel = new Map<number, number[]>();
  /** How many of them each side reaches, unless they are below a base. A further base needs one of each. */
  let [openLeft, openRight] = [0, 0];
  const count = (value: number, sign: number) => {
    if ((value & belowBase) !== 0) return;
    if ((value & fromLeft) !== 0) openLeft += sign;
    if ((value & fromRight) !== 0) openRight += sign;
  };
  const paint = (commit: number, added: number) => {
    const before = flags[commit] as number;
    flags[commit] = before | added;
    count(before, -1);
    count(before | added, 1);
    if (before === 0 && !byLevel.get(graph.level(commit))?.push(commit)) byLevel.set(graph.level(commit), [commit]);
  };
  paint(left, fromLeft);
  paint(right, fromRight);
  const bases: number[] = [];
  for (let level = Math.max(graph.level(left), graph.level(right)), steps = 0; openLeft > 0 && openRight > 0; level--) {
    if (++steps % commitsPerStep === 0) yield itemsPerStep;
    for (const commit of byLevel.get(level) ?? []) {
      const value = flags[commit] as number;
      count(value, -1);
      const isBase = value === (fromLeft | fromRight);
      if (isBase) bases.push(commit);
      for (const parent of graph.parents(commit)) paint(parent, isBase ? value | belowBase : value);
      if (++steps % commitsPerStep === 0) yield 4 * itemsPerStep;
    }
    byLevel.delete(level);
  }
  return bases;
}
