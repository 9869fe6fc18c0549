import { link } from "node:fs/promises";
import { basename, join } from "node:path";
import { abortable, CodedError, runInSlices } from "../../../base/index.ts";
import { linkPacks, packBaseIn, type RepositoryCache, type VersionPin } from "../../../cache/index.ts";
import { type Git, minObjectsForGraph, totalObjects } from "../../../git/index.ts";
import type { Logger } from "../../../observability/index.ts";
import { distinctTips, hasRefs, type LocalPack, type RefUpdate, zeroOid } from "../../../refs/index.ts";
import {
  type Artifact,
  type Generation,
  layerOf,
  type Pack,
  type PackReplacement,
  packsInRoles,
  type RepositoryStorage,
} from "../../../storage/index.ts";
import type { RepackOptions, RepositoryHousekeeping, StoredVersion } from "../../housekeeping.ts";
import { generationSizeBytes } from "../catalog-entry.ts";
import type { LinkedPacks } from "../linked-packs.ts";
import { objectsAsUpdates } from "../objects-as-updates.ts";
import { localPack, packedHistory } from "../packed-history.ts";
import { holdExactly } from "../packs-to-share.ts";
import { CacheRepair } from "../read/cache-repair.ts";
import { isPastGrace, type KeptObjects, keptObjects, keptRecentObjects, recentPacks } from "./grace-period.ts";
import { GraphChecks } from "./graph-checks.ts";
import { storedVersion } from "./stored-version.ts";

/** A full repack also writes the commit-graph. */
type Kind = "repack" | "graph";

type Result = StoredVersion | undefined;

/** Runs the steps that read a repository's whole history one at a time. Two at once would do the same work, and one would be discarded. */
export class HistorySteps {
  readonly #running = new Map<string, { readonly kind: Kind; readonly result: Promise<Result> }>();

  /** Waits for the running step. If that has done what `step` would do, returns its result. */
  async run(relativePath: string, kind: Kind, step: () => Promise<Result>, signal: AbortSignal): Promise<Result> {
    for (let other = this.#running.get(relativePath); other; other = this.#running.get(relativePath)) {
      const result = await abortable(other.result, signal);
      if (result && (other.kind === "repack" || kind === "graph")) return result;
    }
    const running = step().finally(() => this.#running.delete(relativePath));
    // Its failure is reported to its own caller.
    this.#running.set(relativePath, { kind, result: running.catch(() => undefined) });
    return await running;
  }
}

export interface ClusteredHousekeepingDeps {
  readonly storage: RepositoryStorage;
  readonly cache: RepositoryCache;
  readonly git: Git;
  readonly linkedPacks: LinkedPacks;
  readonly logger: Logger;
}

/** Git merges this many packs at a time: the time to find an object grows with the number of packs. */
const maxMergedAtOnce = 256;

/** A prune may conflict with another compaction, or with a push that needs an unreachable object again. */
const maxPruneAttempts = 3;

type Choose = (packs: readonly Pack[]) => readonly Pack[];

const allPacks: Choose = (packs) => packs;

interface Replaced {
  readonly version: StoredVersion;
  readonly hasPruned: boolean;
}

interface WrittenPacks extends Omit<PackReplacement, "base" | "replaced" | "onUploaded"> {
  /** One of the chosen packs that stays after all. */
  readonly aging?: Pack | undefined;
}

/** Writes new packs for the replaced ones into `dir`. Undefined if they cannot be replaced any more. */
type WritePacks = (pin: VersionPin, replaced: readonly Pack[], dir: string) => Promise<WrittenPacks | undefined>;

/** Housekeeping for repositories in an object store. It reads and writes packs through this node's cache. */
export class ClusteredHousekeeping implements RepositoryHousekeeping {
  readonly #deps: ClusteredHousekeepingDeps;
  readonly #listeners = new Set<(version: StoredVersion) => void>();
  /** Warm reads get the same object again and again. */
  readonly #used = new WeakSet<Generation>();
  readonly #historySteps = new HistorySteps();
  readonly #graphChecks = new GraphChecks();

  constructor(deps: ClusteredHousekeepingDeps) {
    this.#deps = deps;
  }

  /** Call this with each generation that a call reads or writes. */
  used(generation: Generation): void {
    if (this.#listeners.size === 0 || this.#used.has(generation)) return;
    this.#used.add(generation);
    const version = storedVersion(generation, this.#graphChecks);
    for (const listener of this.#listeners) listener(version);
  }

  onUse(listener: (version: StoredVersion) => void): Disposable {
    this.#listeners.add(listener);
    return { [Symbol.dispose]: () => void this.#listeners.delete(listener) };
  }

  /** With `all`, runs a full repack. Otherwise passes the newest version to the listeners, which decide what is worthwhile. */
  async optimize(relativePath: string, { all }: { readonly all: boolean }, signal: AbortSignal): Promise<void> {
    const version = await this.look(relativePath, signal);
    if (!version) throw new CodedError("repository_not_found", "repository not found", { relativePath });
    if (!all) for (const listener of this.#listeners) listener(version);
    else {
      if (version.manyRefTables) await this.mergeRefTables(relativePath, signal);
      // A concurrent change may conflict. A concurrent full repack has the same effect.
      for (let attempt = 0; version.packs.length > 0 && attempt < maxPruneAttempts; attempt++) {
        if (await this.repack(relativePath, { prune: "large" }, signal)) return;
      }
    }
  }

  async look(relativePath: string, signal: AbortSignal): Promise<StoredVersion | undefined> {
    const newest = await this.#deps.storage.newest(relativePath, signal);
    return newest && storedVersion(newest, this.#graphChecks);
  }

  async mergePacks(relativePath: string, packIds: readonly string[], signal: AbortSignal): Promise<StoredVersion | undefined> {
    const ids = new Set(packIds);
    const choose = (packs: readonly Pack[]) => packs.filter(({ pack }) => ids.has(pack.name));
    const merged = await this.#replace(relativePath, choose, signal, async (pin, replaced, dir) => {
      if (replaced.length < ids.size) return undefined;
      const packs: LocalPack[] = [];
      for (let at = 0; at < replaced.length; at += maxMergedAtOnce) {
        const own = join(dir, String(at));
        const source = await packedHistory(pin, replaced.slice(at, at + maxMergedAtOnce), own, signal);
        packs.push(await this.#deps.git.packer.merge(source, own, signal));
      }
      return { packs, prunes: false };
    });
    return merged?.version;
  }

  repack(relativePath: string, options: RepackOptions, signal: AbortSignal): Promise<StoredVersion | undefined> {
    const repack = () => this.#repack(relativePath, options, signal);
    // A repack that prunes otherwise is no substitute.
    return options.prune === "large" ? this.#historySteps.run(relativePath, "repack", repack, signal) : repack();
  }

  async #repack(relativePath: string, options: RepackOptions, signal: AbortSignal): Promise<StoredVersion | undefined> {
    let postponed: StoredVersion | undefined;
    const replaced = await this.#replace(relativePath, allPacks, signal, async (pin, packs, dir) => {
      const { generation } = pin;
      options.onStart?.(storedVersion(generation, this.#graphChecks));
      // Without refs there is nothing to make a bitmap for, so a repack helps only if it drops everything.
      const waits = options.prune === "large" && !hasRefs(pin.refs) && !(await isPastGrace(generation, packs, this.#deps, signal));
      if (!waits) return await this.#packAll(pin, options.prune, dir, signal);
      postponed = { ...storedVersion(generation, this.#graphChecks), isRepackPostponed: true };
      return undefined;
    });
    return replaced?.version ?? postponed;
  }

  /** With "old", the objects of recent packs stay. */
  async prune(relativePath: string, signal: AbortSignal, which: "always" | "old" = "always"): Promise<void> {
    const newest = which === "old" ? await this.#deps.storage.newest(relativePath, signal) : undefined;
    // A repack would drop nothing, and reset the age of the packs.
    if (newest && (await recentPacks(newest, this.#deps, signal)).length === newest.packs.length) return;
    for (let attempt = 0; !(await this.#isPruned(relativePath, signal)); attempt++) {
      if (attempt === maxPruneAttempts) {
        const message = "unreachable objects were not pruned, because other changes kept getting in the way; try again";
        throw new CodedError("conflict", message, { relativePath, attempts: maxPruneAttempts });
      }
      let dropsNothing = false;
      const replaced = await this.#replace(relativePath, allPacks, signal, async (pin, _, dir) => {
        const written = await this.#packAll(pin, which, dir, signal);
        dropsNothing = written === undefined;
        return written;
      });
      if (dropsNothing || replaced?.hasPruned) return;
    }
  }

  updateCommitGraph(relativePath: string, signal: AbortSignal): Promise<StoredVersion | undefined> {
    return this.#historySteps.run(relativePath, "graph", () => this.#updateCommitGraph(relativePath, signal), signal);
  }

  async #updateCommitGraph(relativePath: string, signal: AbortSignal): Promise<StoredVersion | undefined> {
    const { cache, git, storage } = this.#deps;
    await using pin = await cache.acquire(relativePath, signal);
    const base = pin.generation;
    await using quarantine = await cache.quarantine(base.commitGraph?.sizeBytes);
    if (await this.#withRepair(pin, signal, () => this.#graphChecks.verifyInherited(pin, signal)))
      return storedVersion(base, this.#graphChecks);
    const file = await this.#withRepair(pin, signal, async (attempt) => {
      const dir = join(quarantine.dir, attempt);
      return await git.packer.writeCommitGraph(await packedHistory(pin, base.packs, dir, signal), dir, signal);
    });
    if (file === undefined) {
      this.#graphChecks.noteNoCommits(base);
      return { ...storedVersion(base, this.#graphChecks), isRepackPostponed: true };
    }
    const onUploaded = (commitGraph: Artifact) => cache.adopt({ ...base, commitGraph }, [], file);
    const written = await storage.replaceCommitGraph({ base, file, onUploaded }, signal);
    if (written) await this.#refreshCache(written, [], signal);
    return written && storedVersion(written, this.#graphChecks);
  }

  mergeRefTables(relativePath: string, signal: AbortSignal): Promise<boolean> {
    return this.#deps.storage.mergeRefTables(relativePath, signal);
  }

  async #isPruned(relativePath: string, signal: AbortSignal): Promise<boolean> {
    await using pin = await this.#deps.cache.acquire(relativePath, signal);
    const tips = await distinctTips(pin.refs);
    return await this.#withRepair(pin, signal, () => holdExactly(pin.generation, pin, tips, this.#deps, signal));
  }

  /** Undefined if a prune of "old" objects would drop none: new packs would only reset the age of the others. */
  async #packAll(
    pin: VersionPin,
    prune: RepackOptions["prune"] | "old",
    dir: string,
    signal: AbortSignal,
  ): Promise<WrittenPacks | undefined> {
    const { generation } = pin;
    const { packer } = this.#deps.git;
    const source = await packedHistory(pin, generation.packs, dir, signal);
    const base = packsInRoles(generation.packs, "base").find((pack) => layerOf(pack) === "base");
    const oldBase = base && localPack(source.objectDir, generation, base);
    const repacked = await packer.repack({ ...source, oldBase }, dir, signal);
    const { reachable, unreachable } = repacked;
    const chooseKept = prune === "old" ? keptRecentObjects : prune === "large" && reachable.length > 0 ? keptObjects : undefined;
    const kept: KeptObjects = chooseKept
      ? await chooseKept(generation, { source, repacked, dir }, this.#deps, signal)
      : { pack: prune === "never" ? unreachable : undefined, prunes: prune !== "never" };
    if (prune === "old" && kept.pack?.objectCount === unreachable?.objectCount) return undefined;
    const commitGraphFile = totalObjects(reachable) < minObjectsForGraph ? undefined : await packer.writeCommitGraph(source, dir, signal);
    const packs = kept.pack ? [kept.pack, ...reachable] : reachable;
    const written = {
      packs: packs.filter((pack) => pack !== oldBase),
      unchanged: reachable.at(-1) === oldBase ? base : undefined,
      aging: kept.aging,
      ...(commitGraphFile === undefined ? {} : { commitGraphFile }),
    };
    if (!unreachable || !kept.prunes) return { ...written, prunes: false };
    const isNeeded = (newest: Generation, limited: AbortSignal) => this.#needsMore(pin, packs, newest, prune !== "always", limited);
    return { ...written, prunes: true, unreachable: { pack: unreachable, isNeeded } };
  }

  /** Has `pack` write new packs into a private directory, and replaces the chosen ones with them. */
  async #replace(relativePath: string, choose: Choose, signal: AbortSignal, pack: WritePacks): Promise<Replaced | undefined> {
    const { cache, linkedPacks, storage } = this.#deps;
    let written: Generation | undefined;
    let replaced: readonly Pack[];
    let pruneEpoch: number;
    {
      await using pin = await cache.acquire(relativePath, signal);
      const base = pin.generation;
      pruneEpoch = base.pruneEpoch;
      replaced = choose(base.packs);
      if (replaced.length === 0) return undefined;
      await using quarantine = await cache.quarantine(generationSizeBytes({ ...base, packs: replaced }));
      const made = await this.#withRepair(pin, signal, (attempt) => pack(pin, replaced, join(quarantine.dir, attempt)));
      if (!made) return undefined;
      replaced = replaced.filter((old) => old !== made.aging);
      const local = made.unreachable ? [made.unreachable.pack, ...made.packs] : made.packs;
      // Before the generation exists, so that no reader on this node downloads what the node has made.
      let uploaded: readonly Pack[] | undefined;
      const areLinked = linkedPacks.hasAll(base, made.aging ? base.packs : replaced);
      const addLinked = (epoch: Generation) => {
        for (const [i, pack] of (uploaded ?? []).entries()) {
          // Reachable objects reference only reachable objects.
          if ((areLinked && epoch.pruneEpoch === base.pruneEpoch) || made.packs[i]?.layer) linkedPacks.add(epoch, pack);
        }
      };
      const onUploaded = async (content: Pick<Generation, "packs" | "commitGraph">) => {
        uploaded ??= content.packs;
        // A push that found unknown packs in the new generation would need a history walk, and so would all pushes after it.
        addLinked(base);
        await cache.adopt({ ...base, ...content }, local, made.commitGraphFile);
      };
      written = await storage.replacePacks({ ...made, base, replaced, onUploaded }, signal);
      if (written) addLinked(written);
      if (written && made.unchanged) linkedPacks.add(written, made.unchanged);
      replaced = replaced.filter((old) => old !== made.unchanged);
    }
    if (!written) return undefined;
    await this.#refreshCache(written, replaced, signal);
    return { version: storedVersion(written, this.#graphChecks), hasPruned: written.pruneEpoch > pruneEpoch };
  }

  /** Warms the cache for the next reader, and discards the replaced packs. */
  async #refreshCache(written: Generation, replaced: readonly Pack[], signal: AbortSignal): Promise<void> {
    const { cache, logger } = this.#deps;
    try {
      await using pin = await cache.acquireGeneration(written, signal);
      await pin.snapshot(signal);
      cache.discard(replaced);
    } catch (error) {
      // The next reader does it.
      logger.debug("a compacted repository is not ready in the cache", { relativePath: written.path, error });
    }
  }

  /** Runs `work` once more if it failed because cached files were damaged. */
  async #withRepair<T>(pin: VersionPin, signal: AbortSignal, work: (attempt: string) => Promise<T>): Promise<T> {
    try {
      return await work("first");
    } catch (error) {
      if (!(await new CacheRepair(pin, this.#deps).afterError(error, signal))) throw error;
      return await work("second");
    }
  }

  /**
   * Whether a ref that changed after `base` needs an object that is neither in `packs` nor in a pack that was added since. With `hasGrace`,
   * every added object is checked too.
   */
  async #needsMore(
    base: VersionPin,
    packs: readonly LocalPack[],
    newest: Generation,
    hasGrace: boolean,
    signal: AbortSignal,
  ): Promise<boolean> {
    const { cache, git } = this.#deps;
    await using pin = await cache.acquireGeneration(newest, signal);
    await using scratch = await cache.quarantine();
    const objectDir = join(scratch.dir, "source");
    const old = new Set(base.generation.packs.map(({ pack }) => pack.name));
    const added = newest.packs.filter(({ pack }) => !old.has(pack.name));
    await linkPacks((await pin.snapshot(signal)).objectDir, newest, added, objectDir);
    for (const file of packs.flatMap(({ packFile, indexFile }) => [packFile, indexFile])) {
      await link(file, join(objectDir, "pack", basename(file)));
    }
    const { gitDir } = await base.snapshot(signal);
    const { refs, symbolicRefs, head, objectFormat } = base;
    const none = zeroOid(objectFormat);
    const changes = await runInSlices(pin.refs.changesSince(refs, Number.POSITIVE_INFINITY), signal);
    const changed = changes.map(({ name, before, after }) => ({ ref: name, oldOid: before?.oid ?? none, newOid: after?.oid ?? none }));
    const view = { refs, symbolicRefs, head, objectFormat, snapshot: async () => ({ gitDir, objectDir }) };
    const wanted: (readonly RefUpdate[])[] = [changed];
    for (const pack of hasGrace ? added : [])
      wanted.push(await objectsAsUpdates(`${packBaseIn(objectDir, newest, pack)}.idx`, objectFormat));
    const quarantine = await git.quarantine(view, { dir: scratch.dir }, signal);
    return (await quarantine.disconnected(wanted.flat(), signal)).length > 0;
  }
}
