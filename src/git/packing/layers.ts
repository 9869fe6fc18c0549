import { link } from "node:fs/promises";
import { basename, join } from "node:path";
import { forEachInSlices } from "../../base/index.ts";
import { type LocalPack, listRefs, type ObjectFormat, type PackLayer, type RefEntry, type RefSnapshot } from "../../refs/index.ts";
import { writeGitDir } from "../directories/scratch-repository.ts";
import { idsInIndex } from "../objects/index-ids.ts";
import { countHistory, omitting, type PackingJob, packObjects, range, runGit } from "./pack-commands.ts";

/** The refs whose history is packed. */
type RefsToPack = Pick<RefSnapshot, "refs" | "head" | "objectFormat">;

/** The refs, and the base pack of the last full repack if that may stay. */
export interface HistoryToPack extends RefsToPack {
  readonly oldBase?: LocalPack | undefined;
}

/**
 * How many objects topic branches may keep outside the base pack, in addition to a share of the total. Each clone walks them, and a fork
 * copies them once one of those branches is deleted.
 */
const minTopicObjects = 300;
const topicShare = 0.02;
/** An estimate, to choose among branches by their number of commits. */
const objectsPerCommit = 8;

/** The size limit of the `topics` layer in a repository with this many objects. */
export function maxTopicObjects(objectCount: number): number {
  return minTopicObjects + topicShare * objectCount;
}

/**
 * Packs the history of the refs in up to three layers, of which each omits the objects of those before it: the base pack with a bitmap,
 * topic branches, and all other refs. Returns them in the order in which they are stored, the base pack last. That is `source.oldBase` if its
 * content would be the same. `objectCount` is the size of the repository, and `dir` a private directory. Errors: `git_failed`.
 */
export async function packLayers(job: PackingJob, source: HistoryToPack, objectCount: number, dir: string): Promise<readonly LocalPack[]> {
  const { base, topics, internal } = await chooseLayers(job, source, maxTopicObjects(objectCount));
  const packs: LocalPack[] = [];
  const add = (layer: PackLayer, pack: LocalPack | undefined) => pack && packs.unshift({ ...pack, layer });
  const { oldBase, objectFormat } = source;
  if (oldBase && (await holdsHistory(job, oldBase, new Set(tipsOf(base)), objectFormat))) {
    for (const file of [oldBase.packFile, oldBase.indexFile]) await link(file, join(job.packDir, basename(file)));
    packs.push(oldBase);
  } else {
    // Git writes a bitmap only for all refs of a repository.
    const gitDir = join(dir, "base.git");
    await writeGitDir(gitDir, objectFormat, base);
    add("base", await packObjects({ ...job, directories: { ...job.directories, gitDir } }, ["--all", "--write-bitmap-index"], []));
  }
  // Excluding tips only shortens the walk: git may still list objects that they reach.
  const beyondBase = (tips: Iterable<string>) => packObjects(job, ["--revs", ...omitting(packs)], range(tips, tipsOf(base)));
  if (topics.length > 0) add("topics", await beyondBase(topics));
  if (internal.length > 0) add("internal", await beyondBase(internal));
  return packs;
}

/** Whether a pack with a bitmap holds exactly the history of `tips`. Such a pack has all that its objects reach. */
async function holdsHistory(job: PackingJob, pack: LocalPack, tips: ReadonlySet<string>, format: ObjectFormat): Promise<boolean> {
  return (await idsInIndex(pack.indexFile, tips, format)).length === tips.size && (await countHistory(job, tips)) === pack.objectCount;
}

/** The object ids of these refs. */
export function* tipsOf(refs: Iterable<RefEntry>): Iterable<string> {
  for (const { oid } of refs) yield oid;
}

/** The refs of the base pack, and the tips of the other layers. */
interface Layers {
  readonly base: readonly RefEntry[];
  readonly topics: readonly string[];
  readonly internal: readonly string[];
}

async function chooseLayers(job: PackingJob, { refs, head }: RefsToPack, maxObjects: number): Promise<Layers> {
  const branches: RefEntry[] = [];
  const tags: RefEntry[] = [];
  const internal: string[] = [];
  await forEachInSlices(refs.withPrefix(""), (ref) => {
    if (ref.name.startsWith("refs/heads/")) branches.push(ref);
    else if (ref.name.startsWith("refs/tags/")) tags.push(ref);
    else internal.push(ref.oid);
  });
  if (branches.length + tags.length === 0) return { base: await listRefs(refs, [""]), topics: [], internal: [] };
  const defaultBranch = branches.find(({ name }) => name === head);
  if (!defaultBranch || branches.length === 1) return { base: [...branches, ...tags], topics: [], internal };
  const others = branches.filter((branch) => branch !== defaultBranch);
  const stable = [defaultBranch, ...tags];
  const longLived = await longLivedTips(job, [...tipsOf(others)], [...tipsOf(stable)], maxObjects);
  return {
    base: [...stable, ...others.filter(({ oid }) => longLived.has(oid))],
    topics: [...tipsOf(others)].filter((oid) => !longLived.has(oid)),
    internal,
  };
}

/** The tips that must join the base, so that the others add at most `maxObjects` to it. Recent branches are the likeliest to be deleted. */
async function longLivedTips(
  job: PackingJob,
  tips: readonly string[],
  stable: readonly string[],
  maxObjects: number,
): Promise<ReadonlySet<string>> {
  // Git attributes each commit to one tip that reaches it, and lists the newest first.
  const sources = await runGit(job, "log", ["--stdin", "--source", "--format=%S"], range(tips, stable));
  const commitCounts = new Map<string, number>();
  await forEachInSlices(sources.matchAll(/[0-9a-f]+/g), ([tip]) => commitCounts.set(tip, (commitCounts.get(tip) ?? 0) + 1));
  const longLived = new Set<string>();
  const topics: string[] = [];
  let commitsLeft = maxObjects / objectsPerCommit;
  for (const [tip, commits] of commitCounts) {
    if (commits > commitsLeft) longLived.add(tip);
    else {
      topics.push(tip);
      commitsLeft -= commits;
    }
  }
  const countObjects = async () =>
    Number(await runGit(job, "rev-list", ["--objects", "--count", "--stdin"], range(topics, [...stable, ...longLived])));
  while (topics.length > 0 && (await countObjects()) > maxObjects) {
    for (const tip of topics.splice(topics.length >> 1)) longLived.add(tip);
  }
  return longLived;
}
