import { CodedError, runInSlices } from "../../../base/index.ts";
import { commitGraphIn, type RepositoryCache, type VersionPin } from "../../../cache/index.ts";
import { areCommitsIndexed, type Git, maxTopicObjects, minObjectsForGraph, type PackedHistory, totalObjects } from "../../../git/index.ts";
import { applyUpdates, emptyRefTable, type LocalPack, type RefSnapshot } from "../../../refs/index.ts";
import { coveredObjects, type Generation, type Pack, packsInRoles, type RepositoryStorage } from "../../../storage/index.ts";
import { creationsOf, forkedRefs } from "../../forked-refs.ts";
import type { ForkOptions } from "../../repositories.ts";
import { generationSizeBytes } from "../catalog-entry.ts";
import { localPack, packedHistory } from "../packed-history.ts";
import { canShare, packsOfBranches } from "../packs-to-share.ts";
import { ClusteredVersion, type ClusteredVersionDeps } from "../read/clustered-version.ts";
import { ScratchDirs } from "../scratch-dirs.ts";

/** Compaction may replace the packs that a fork was to share. */
const maxAttempts = 4;

/** The refs of a fork. */
interface ForkedHistory extends Pick<RefSnapshot, "refs" | "head"> {
  readonly tips: ReadonlySet<string>;
}

/** The objects of a fork. */
interface ForkObjects {
  /** The source, with only those packs and that commit-graph which the fork shares. */
  readonly source: Generation;
  /** What the fork uploads. */
  readonly packs: readonly LocalPack[];
  readonly commitGraphFile?: string;
}

interface ForkObjectsDeps {
  readonly cache: RepositoryCache;
  readonly git: Git;
  /** Must last until the fork is written. */
  readonly scratch: ScratchDirs;
}

interface ForkPacks {
  readonly shared: readonly Pack[];
  readonly own: readonly LocalPack[];
}

/**
 * Shares each pack of the source that holds only objects of the fork's history, and packs the rest. A fork must lack no object, and git
 * serves any object that it finds to whoever knows the id. Errors: `git_failed`, `limit_exceeded`.
 */
async function forkObjects(pin: VersionPin, forked: ForkedHistory, deps: ForkObjectsDeps, signal: AbortSignal): Promise<ForkObjects> {
  const { generation } = pin;
  const candidates = packsOfBranches(generation);
  const holdsHistory = await canShare(candidates, pin, forked.tips, deps, signal);
  if (holdsHistory && candidates.packs.length === generation.packs.length && !generation.commitGraph)
    return { source: generation, packs: [] };
  const linked = await packedHistory(pin, generation.packs, await deps.scratch.create(), signal);
  const history = { ...linked, refs: forked.refs, head: forked.head };
  const { shared, own } = holdsHistory
    ? { shared: candidates.packs, own: [] }
    : ((await sharePackByPack(candidates, history, forked.tips, deps, signal)) ?? (await copyAll(generation, history, deps, signal)));
  const objects = { source: { ...generation, packs: shared, commitGraph: undefined }, packs: own };
  const { commitGraph, objectFormat } = generation;
  if (!commitGraph) return objects;
  const all = [...own, ...shared.map((pack) => localPack(history.objectDir, generation, pack))];
  const indexFiles = all.toSorted((a, b) => b.objectCount - a.objectCount).map(({ indexFile }) => indexFile);
  if (await areCommitsIndexed(commitGraphIn(history.objectDir), indexFiles, objectFormat)) {
    return { ...objects, source: { ...objects.source, commitGraph } };
  }
  // Without filters to take over, a graph takes long. Then compaction writes it.
  if (coveredObjects(commitGraph) === undefined || totalObjects(all) < minObjectsForGraph) return objects;
  const commitGraphFile = await deps.git.packer.writeCommitGraph(
    history,
    await deps.scratch.create(commitGraph.sizeBytes),
    signal,
    "normal",
  );
  return commitGraphFile === undefined ? objects : { ...objects, commitGraphFile };
}

/** Undefined if the base pack cannot be shared. */
async function sharePackByPack(
  candidates: Generation,
  history: PackedHistory,
  tips: ReadonlySet<string>,
  { git, scratch }: ForkObjectsDeps,
  signal: AbortSignal,
): Promise<ForkPacks | undefined> {
  const { packs } = candidates;
  const [base] = [...packsInRoles(packs, "base"), ...packs.toSorted((a, b) => b.pack.sizeBytes - a.pack.sizeBytes)];
  if (!base) return undefined;
  const files = new Map(packs.map((pack) => [pack, localPack(history.objectDir, candidates, pack)]));
  const fileOf = (pack: Pack) => files.get(pack) as LocalPack;
  const others = packs.filter((pack) => pack !== base);
  const dir = await scratch.create(generationSizeBytes({ ...candidates, packs: others }));
  const remainder = await git.packer.packRemainder(history, { tips, base: fileOf(base), others: others.map(fileOf) }, dir, signal);
  if (!remainder) return undefined;
  const shared = packs.filter((pack) => remainder.shared.has(fileOf(pack)));
  const { pack } = remainder;
  if (!pack) return { shared, own: [] };
  // Without a layer, it counts towards a full repack.
  const isSmall = pack.objectCount <= maxTopicObjects(totalObjects([...shared, pack]));
  return { shared, own: [isSmall ? { ...pack, layer: "topics" } : pack] };
}

async function copyAll(generation: Generation, history: PackedHistory, deps: ForkObjectsDeps, signal: AbortSignal): Promise<ForkPacks> {
  return {
    shared: [],
    own: await deps.git.packer.copyHistory(history, await deps.scratch.create(generationSizeBytes(generation)), signal),
  };
}

/** Forks a repository. The fork shares what it can of the packs of its source. */
export async function forkClustered(
  sourcePath: string,
  path: string,
  { branch, expiresAtMs = 0 }: ForkOptions,
  deps: ClusteredVersionDeps & { readonly storage: RepositoryStorage },
  signal: AbortSignal,
): Promise<Generation> {
  if (await deps.storage.newest(path, signal))
    throw new CodedError("repository_exists", "repository exists already", { relativePath: path });
  for (let attempt = 1; ; attempt++) {
    await using pin = await deps.cache.acquire(sourcePath, signal);
    const version = new ClusteredVersion(pin, deps);
    const { entries, symbolicRefs, oids, isAll } = await forkedRefs(pin, branch);
    // The fork gets a table of its own, whose digest would cover up damage to the cached ones.
    if (!isAll) await runInSlices(pin.refs.verify(), signal);
    const { objectFormat } = pin;
    const refs = isAll ? undefined : applyUpdates(emptyRefTable(objectFormat), creationsOf(entries, objectFormat), objectFormat);
    const forked = { refs: refs ?? pin.refs, head: branch ?? pin.head, tips: oids };
    await using scratch = new ScratchDirs(deps.cache);
    try {
      const objects = await version.read(() => forkObjects(pin, forked, { ...deps, scratch }, signal), signal);
      return await deps.storage.fork({ path, expiresAtMs, symbolicRefs, head: forked.head, ...objects, ...(refs && { refs }) }, signal);
    } catch (error) {
      if (attempt === maxAttempts || !CodedError.is(error, "conflict")) throw error;
    }
  }
}
