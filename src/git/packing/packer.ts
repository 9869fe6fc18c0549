import { readdir } from "node:fs/promises";
import { basename, join } from "node:path";
import { CodedError } from "../../base/index.ts";
import type { LocalPack, ObjectFormat } from "../../refs/index.ts";
import type { VersionDirs } from "../directories/version-view.ts";
import { areAllIndexed, commonIds, countPackedObjects, IndexIds } from "../objects/index-ids.ts";
import type { ProcessGate } from "../processes/process-gate.ts";
import { writeCommitGraph } from "./commit-graph.ts";
import { type HistoryToPack, packLayers, tipsOf } from "./layers.ts";
import { countHistory, omitting, type PackingJob, type Priority, packObjects, startJob } from "./pack-commands.ts";

/** The packs that a repository with the history of `tips` could take over. */
interface SharingCandidates {
  readonly tips: ReadonlySet<string>;
  /** The largest one, or the one with the bitmap. */
  readonly base: LocalPack;
  readonly others: readonly LocalPack[];
}

/** A history, divided into existing packs and a new one. */
interface Remainder {
  /** The candidates that hold no object outside the history. `base` is one of them. */
  readonly shared: ReadonlySet<LocalPack>;
  /** The rest of the history. Undefined if there is none. */
  readonly pack: LocalPack | undefined;
}

/** The directories of packs to replace. */
export interface PacksToReplace extends VersionDirs {
  readonly objectFormat: ObjectFormat;
  /** The number of distinct objects in the packs. Needed only if a pack has duplicates; else they are counted. */
  readonly objectCount?: number;
}

/** The directories of packs, and the refs whose history they hold. The refs in the git directory are not used. */
export type PackedHistory = PacksToReplace & HistoryToPack;

/** The result of a full repack. */
export interface Repacked {
  /** What the refs reach, in layers. The base pack is last: a new one with a bitmap, or `oldBase`. */
  readonly reachable: readonly LocalPack[];
  /** Everything else. Undefined if there is nothing else. */
  readonly unreachable: LocalPack | undefined;
}

/** The result of a repack, and the old packs whose unreachable objects must stay. */
export interface RecentObjects {
  readonly reachable: readonly LocalPack[];
  readonly unreachable: LocalPack;
  readonly recentIndexes: readonly string[];
}

/**
 * Packs objects, by default at low priority. Neither memory nor threads grow with the repository. Each method writes into `dir`, a private
 * directory on the same disk. Errors: `git_failed`.
 */
export class Packer {
  readonly #gate: ProcessGate;

  constructor(gate: ProcessGate) {
    this.#gate = gate;
  }

  /** Packs the objects of all packs in `snapshot.objectDir` into one. That directory needs no other packs, so history may be missing. */
  async merge(snapshot: PacksToReplace, dir: string, signal: AbortSignal, priority: Priority = "low"): Promise<LocalPack> {
    const job = await startJob(this.#gate, snapshot, dir, priority, signal);
    const merged = await packObjects(job, ["--stdin-packs"], await packNames(snapshot.objectDir));
    if (!merged) throw new CodedError("git_failed", "git wrote no pack");
    checkCount(await countObjects(snapshot), [merged]);
    return merged;
  }

  /** Repacks everything in `source`: the history of its refs in layers, and the other objects apart. */
  async repack(source: PackedHistory, dir: string, signal: AbortSignal, priority: Priority = "low"): Promise<Repacked> {
    const job = await startJob(this.#gate, source, dir, priority, signal);
    const objectCount = await countObjects(source);
    const reachable = await packLayers(job, source, objectCount, dir);
    if (totalObjects(reachable) === objectCount) return { reachable, unreachable: undefined };
    const written = reachable.map(({ packFile }) => basename(packFile));
    const old = (await packNames(source.objectDir)).filter((name) => !written.includes(name));
    const unreachable = await packObjects(job, ["--stdin-packs"], [...old, ...written.map((name) => `^${name}`)]);
    checkCount(objectCount, unreachable ? [unreachable, ...reachable] : reachable);
    return { reachable, unreachable };
  }

  /** Packs the history of the refs in layers as `repack` does, and nothing else. Runs at normal priority. */
  async copyHistory(source: PackedHistory, dir: string, signal: AbortSignal): Promise<readonly LocalPack[]> {
    return await packLayers(await startJob(this.#gate, source, dir, "normal", signal), source, await countObjects(source), dir);
  }

  /**
   * Finds the candidates that hold only objects of a history, and packs the rest of it at normal priority. Undefined if the base pack holds
   * other objects too. `source.objectDir` is private, and has the candidates.
   */
  async packRemainder(
    source: PacksToReplace,
    candidates: SharingCandidates,
    dir: string,
    signal: AbortSignal,
  ): Promise<Remainder | undefined> {
    const job = await startJob(this.#gate, source, dir, "normal", signal);
    return await packRemainder({ ...job, directories: source }, candidates, source.objectFormat);
  }

  /**
   * After `repack` into `dir`, packs the unreachable objects of the recent packs, with all unreachable objects that they lead to. Undefined
   * if there are none. Fails if one of them names a missing object.
   */
  async packRecent(snapshot: PacksToReplace, recent: RecentObjects, dir: string, signal: AbortSignal): Promise<LocalPack | undefined> {
    const { reachable, unreachable, recentIndexes } = recent;
    const tips = [...(await commonIds(unreachable.indexFile, recentIndexes, snapshot.objectFormat))];
    if (tips.length === 0) return undefined;
    const pack = await packObjects(await startJob(this.#gate, snapshot, dir, "low", signal), ["--revs", ...omitting(reachable)], tips);
    const packed = pack && (await commonIds(pack.indexFile, recentIndexes, snapshot.objectFormat));
    if (!tips.every((oid) => packed?.has(oid))) throw new CodedError("git_failed", "git did not pack every object");
    return pack;
  }

  /**
   * Writes a commit-graph for the history of the refs. Computes changed-path Bloom filters only for commits that have none in the graph of
   * `source`. Returns the file; undefined if there is no commit.
   */
  async writeCommitGraph(source: PackedHistory, dir: string, signal: AbortSignal, priority: Priority = "low"): Promise<string | undefined> {
    return await writeCommitGraph(await startJob(this.#gate, source, dir, priority, signal), tipsOf(source.refs.withPrefix("")));
  }
}

/** The number of objects in these packs, with duplicates. */
export function totalObjects(packs: readonly Pick<LocalPack, "objectCount">[]): number {
  return packs.reduce((sum, { objectCount }) => sum + objectCount, 0);
}

async function countObjects({ objectDir, objectFormat, objectCount }: PacksToReplace): Promise<number> {
  return objectCount ?? (await countPackedObjects(join(objectDir, "pack"), objectFormat));
}

/** The old packs are dropped afterwards, so verify that git has omitted no object. */
function checkCount(expected: number, packs: readonly LocalPack[]): void {
  const packed = totalObjects(packs);
  if (packed !== expected) throw new CodedError("git_failed", "git did not pack every object", { expected, packed });
}

async function packNames(objectDir: string): Promise<string[]> {
  return (await readdir(join(objectDir, "pack"))).filter((name) => name.endsWith(".pack"));
}

/**
 * Finds the candidates that hold only objects of the history, and packs the rest of it. Undefined if `base` holds other objects too. The
 * candidates are in the job's own object directory. Errors: `git_failed`.
 */
async function packRemainder(
  job: PackingJob,
  { tips, base, others }: SharingCandidates,
  format: ObjectFormat,
): Promise<Remainder | undefined> {
  const objectCount = await countHistory(job, tips);
  if (objectCount < base.objectCount) return undefined;
  const packWithout = (packs: readonly LocalPack[]) => packObjects(job, ["--revs", "--use-bitmap-index", ...omitting(packs)], tips);
  const beyondBase = await packWithout([base]);
  if (objectCount - (beyondBase?.objectCount ?? 0) !== base.objectCount) return undefined;
  // These two packs hold exactly the history.
  const history = [beyondBase?.indexFile, base.indexFile].filter((file) => file !== undefined);
  const shared = [base];
  for (const pack of others) {
    await using ids = await IndexIds.open(pack.indexFile, format);
    if (await areAllIndexed(ids, history, format)) shared.push(pack);
  }
  return { shared: new Set(shared), pack: shared.length === 1 ? beyondBase : await packWithout(shared) };
}
