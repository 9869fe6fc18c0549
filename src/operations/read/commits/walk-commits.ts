import { type ByteString, runInSlices } from "../../../base/index.ts";
import { readLines } from "../../../git/index.ts";
import type { RepositoryVersion } from "../../../repository/index.ts";
import { countReachable, maxNewerForWalk } from "./graph-walks.ts";
import { type CommitFilter, pathspecs, walkFlags } from "./walk-flags.ts";

interface CommitWithParents {
  readonly oid: string;
  readonly parents: readonly string[];
}

/** Git peels more revisions than these faster by itself. */
const maxPeeled = 32;

/** How much a commit changes. */
export interface ShortStats {
  readonly changedFiles: number;
  readonly additions: number;
  readonly deletions: number;
}

export interface WalkedCommit {
  readonly oid: string;
  /** Set only with `withStats`. A merge has none. */
  readonly stats: ShortStats | undefined;
}

/** A filter with the options that only `git log` supports. It costs more per commit. */
export interface CommitLog extends CommitFilter {
  /** Follows the single path across renames. */
  readonly follow?: boolean;
  readonly withStats?: boolean;
  /** Whether `author` matches the names that the `.mailmap` of the default branch gives. */
  readonly mapAuthors?: boolean;
}

/**
 * Yields the ids of the commits in a history, in batches. `revisions` are the lines of `resolveRevisions`. Errors: those of
 * `RepositoryVersion.output`.
 */
export async function* walkCommits(
  version: Pick<RepositoryVersion, "output">,
  revisions: ReadonlySet<ByteString>,
  filter: CommitFilter,
  signal: AbortSignal,
): AsyncGenerator<readonly string[]> {
  // Without a revision, git would take HEAD.
  if (revisions.size === 0) return;
  const command = { command: "rev-list", flags: ["--stdin", ...walkFlags(filter)], paths: pathspecs(filter) } as const;
  yield* readLines(version.output({ ...command, input: linesOf(revisions) }, signal));
}

/** Like `walkCommits`, with the options of `git log`. */
export async function* logCommits(
  version: Pick<RepositoryVersion, "output">,
  revisions: ReadonlySet<ByteString>,
  log: CommitLog,
  signal: AbortSignal,
): AsyncGenerator<readonly WalkedCommit[]> {
  const { follow = false, withStats = false, mapAuthors = false } = log;
  if (revisions.size === 0) return;
  if (!follow && !withStats && !mapAuthors) {
    for await (const oids of walkCommits(version, revisions, log, signal)) yield oids.map((oid) => ({ oid, stats: undefined }));
    return;
  }
  // Git applies `--skip` before it follows renames, so skip here instead.
  let toSkip = follow ? (log.skip ?? 0) : 0;
  const counts = follow ? { skip: 0, maxCount: log.maxCount === undefined ? undefined : log.maxCount + toSkip } : {};
  const flags = ["--stdin", "--format=%x01%H", ...(follow ? ["--follow"] : []), ...(withStats ? ["--shortstat"] : [])];
  const command = { command: "log", flags: [...flags, ...walkFlags({ ...log, ...counts })], paths: pathspecs(log) } as const;
  const output = version.output({ ...command, input: linesOf(revisions), withRefs: mapAuthors }, signal);
  for await (const commits of parseLog(readLines(output))) {
    const skipped = Math.min(toSkip, commits.length);
    toSkip -= skipped;
    yield commits.slice(skipped);
  }
}

/** Counts the commits that `walkCommits` would yield. */
export async function countCommits(
  version: Pick<RepositoryVersion, "output" | "describeObject" | "commitGraph">,
  revisions: ReadonlySet<ByteString>,
  filter: CommitFilter,
  signal: AbortSignal,
): Promise<number> {
  if (revisions.size === 0) return 0;
  const isWhole = !filter.paths?.length && walkFlags({ ...filter, maxCount: undefined }).length === 0;
  // Git takes a negative maximum for none.
  const maxCount = (filter.maxCount ?? -1) < 0 ? undefined : filter.maxCount;
  const counted = isWhole ? await countInGraph(version, revisions, maxCount, signal) : undefined;
  if (counted !== undefined) return counted;
  const flags = ["--stdin", "--count", ...walkFlags(filter)];
  // Pack bitmaps can count only unfiltered histories.
  if (flags.length === 2) flags.push("--use-bitmap-index");
  const command = { command: "rev-list", flags, paths: pathspecs(filter), input: linesOf(revisions) } as const;
  return (await countsOf(version.output(command, signal)))[0] ?? 0;
}

/** Counts the commits that are reachable from only one of two commits. At most `maxCount` are counted, newest first. */
export async function countDiverging(
  version: Pick<RepositoryVersion, "output">,
  { left, right }: { readonly left: string; readonly right: string },
  maxCount: number | undefined,
  signal: AbortSignal,
): Promise<{ readonly left: number; readonly right: number }> {
  if (left === right) return { left: 0, right: 0 };
  const flags = ["--count", "--left-right", ...walkFlags({ maxCount })];
  const counts = await countsOf(version.output({ command: "rev-list", flags, revisions: [`${left}...${right}`] }, signal));
  return { left: counts[0] ?? 0, right: counts[1] ?? 0 };
}

/** Undefined if the revisions are not just a few commits and tags, or the graph lacks their history. */
async function countInGraph(
  version: Pick<RepositoryVersion, "describeObject" | "commitGraph">,
  revisions: ReadonlySet<ByteString>,
  maxCount: number | undefined,
  signal: AbortSignal,
): Promise<number | undefined> {
  const lines = revisions.size <= maxPeeled ? [...revisions] : [];
  if (lines.length === 0 || !lines.every((line) => /^\^?[0-9a-f]+$/.test(line))) return undefined;
  const commits = await Promise.all(lines.map((line) => version.describeObject(line.replace("^", ""), { as: "commit" }, signal)));
  const tips = commits.flatMap((commit) => commit?.oid ?? []);
  const graph = tips.length === lines.length ? await version.commitGraph({ tips, maxNewer: maxNewerForWalk }, signal) : undefined;
  if (!graph) return undefined;
  const positions = (excluded: boolean) =>
    tips.filter((_, at) => lines[at]?.startsWith("^") === excluded).map((oid) => graph.positionOf(oid) as number);
  return await runInSlices(countReachable(graph, positions(false), positions(true), maxCount), signal);
}

async function countsOf(output: AsyncIterable<Uint8Array>): Promise<readonly number[]> {
  const counts: number[] = [];
  for await (const lines of readLines(output)) for (const line of lines) counts.push(...line.split("\t").map(Number));
  return counts;
}

async function* parseLog(output: AsyncIterable<readonly ByteString[]>): AsyncGenerator<readonly WalkedCommit[]> {
  let commit: WalkedCommit | undefined;
  for await (const lines of output) {
    const complete: WalkedCommit[] = [];
    for (const line of lines) {
      if (line.startsWith("\x01")) {
        if (commit) complete.push(commit);
        commit = { oid: line.slice(1), stats: undefined };
      } else if (commit && line !== "") commit = { ...commit, stats: parseStats(line) };
    }
    yield complete;
  }
  if (commit) yield [commit];
}

/** Reads a line such as " 2 files changed, 1 insertion(+), 3 deletions(-)". */
function parseStats(line: ByteString): ShortStats {
  const count = (pattern: RegExp) => Number(pattern.exec(line)?.[1] ?? 0);
  return {
    changedFiles: count(/ (\d+) files? changed/),
    additions: count(/ (\d+) insertions?\(/),
    deletions: count(/ (\d+) deletions?\(/),
  };
}

function linesOf(revisions: ReadonlySet<ByteString>): string {
  return `${[...revisions].join("\n")}\n`;
}

/** Yields the commits in the history of `oid`, newest first, in batches. Errors: those of `RepositoryVersion.output`. */
export async function* walkWithParents(
  version: Pick<RepositoryVersion, "output">,
  oid: string,
  { skip, maxCount }: { readonly skip: number; readonly maxCount: number },
  signal: AbortSignal,
): AsyncGenerator<readonly CommitWithParents[]> {
  const command = { command: "rev-list", flags: ["--parents", ...walkFlags({ skip, maxCount })], revisions: [oid] } as const;
  for await (const lines of readLines(version.output(command, signal))) {
    yield lines.map((line) => {
      const [first = "", ...parents] = line.split(" ");
      return { oid: first, parents };
    });
  }
}
