import { LRUCache } from "lru-cache";
import type { ListedObject } from "../../objectstore/index.ts";
import { incarnationPrefix, type PoolIncarnation, parseLfsKey } from "../lfs/lfs-keys.ts";
import type { Artifact, Generation } from "../records/generation.ts";
import {
  artifactKey,
  artifactsPrefix,
  forkMarkersPrefix,
  markersPrefix,
  poolsPrefix,
  purgeTimesPrefix,
  tombstonesPrefix,
} from "../records/keys.ts";
import { copyLfsKeys } from "./copy-lfs.ts";
import { deletableKeys } from "./deletable-keys.ts";
import { forEachParallel, listBoth, listObjects } from "./listing.ts";
import type { Pass } from "./pass.ts";
import { surplus, type Transfer, type TransferOutcome } from "./transfer.ts";

/** The coarsest resolution of a store's modification times. */
const timestampResolutionMs = 1000;

/** Copies what repositories keep in their pools. */
export class PoolCopier {
  readonly #pass: Pass;
  readonly #transfer: Transfer;
  /** The ancestors whose LFS objects were copied in this pass, so that a thousand forks do not list them a thousand times. */
  readonly #ancestors = new LRUCache<string, true>({ max: 10_000 });

  constructor(pass: Pass, transfer: Transfer) {
    this.#pass = pass;
    this.#transfer = transfer;
  }

  /**
   * Copies what the records of an incarnation need, except the artifacts of other incarnations. Call it after listing those records.
   * `storedAtMs` is when the source stored `generation`. Returns the names of the incarnation's artifacts that the target has now.
   */
  async copyIncarnation(generation: Generation, storedAtMs: number, signal: AbortSignal): Promise<Set<string>> {
    const { poolId, repoId, ancestors } = generation;
    const { options } = this.#pass;
    const markers = [markersPrefix(poolId), forkMarkersPrefix(poolId)].map((prefix) => `${prefix}${repoId}.`);
    await forEachParallel(markers, (prefix, limited) => this.#copyPrefix(prefix, limited), signal);
    await this.#copyPurgeTime(generation, signal);
    const present = await this.#copyOwnArtifacts(generation, signal);
    await this.#copyLfs(generation, signal);
    for (const ancestor of ancestors) {
      // A fork that is older than this pass inherits nothing newer.
      if (storedAtMs < options.startedAtMs && this.#ancestors.has(ancestor)) continue;
      await this.#copyLfs({ poolId, repoId: ancestor }, signal);
      this.#ancestors.set(ancestor, true);
    }
    return present;
  }

  /** Copies an artifact unless the target has it. */
  async copyArtifact(poolId: string, { name, sizeBytes }: Artifact, signal: AbortSignal): Promise<TransferOutcome> {
    const key = artifactKey(poolId, name);
    const existing = (await listObjects(this.#pass.deps.target, key, signal)).get(key);
    return existing?.sizeBytes === sizeBytes ? "present" : await this.#transfer.copy({ key, sizeBytes }, existing, signal);
  }

  /** Copies the rest of a folder `pools/P/`, then deletes what the source has deleted. Call it after all records were copied. */
  async mirror(folder: string, signal: AbortSignal): Promise<void> {
    const poolId = folder.slice(poolsPrefix.length, -1);
    const listings = await listBoth(this.#pass.deps, folder, signal);
    const byIncarnation = new Map<string | undefined, ListedObject[]>();
    for (const object of this.#transfer.outdated(listings)) {
      const repoId = parseLfsKey(object.key)?.repoId;
      const group = byIncarnation.get(repoId) ?? [];
      byIncarnation.set(repoId, group);
      group.push(object);
    }
    for (const [repoId, outdated] of byIncarnation) {
      if (repoId === undefined) await this.#transfer.copyAll(listings, signal, outdated);
      else await copyLfsKeys({ poolId, repoId }, outdated, listings, { pass: this.#pass, transfer: this.#transfer }, signal);
    }
    if (surplus(listings).length === 0) return;
    // A tombstone precedes the deletion of its markers.
    const tombstones = await listBoth(this.#pass.deps, tombstonesPrefix(poolId), signal);
    await this.#transfer.copyAll(tombstones, signal);
    for (const keys of await deletableKeys(poolId, listings, tombstones.source, this.#pass, signal))
      await this.#transfer.deleteAll(keys, signal);
  }

  async #copyPrefix(prefix: string, signal: AbortSignal): Promise<void> {
    await this.#transfer.copyAll(await listBoth(this.#pass.deps, prefix, signal), signal);
  }

  async #copyOwnArtifacts({ poolId, repoId }: PoolIncarnation, signal: AbortSignal): Promise<Set<string>> {
    const prefix = artifactsPrefix(poolId);
    const listings = await listBoth(this.#pass.deps, `${prefix}${repoId}.`, signal);
    const present = new Set(listings.target.keys());
    const copy = async (object: ListedObject, limited: AbortSignal) => {
      const outcome = await this.#transfer.copy(object, listings.target.get(object.key), limited);
      if (outcome === "present") present.add(object.key);
    };
    await forEachParallel(this.#transfer.outdated(listings), copy, signal);
    return new Set([...present].map((key) => key.slice(prefix.length)));
  }

  /** Later purges retain nothing that was superseded up to the purge time. So its copy must be older than the records that follow it. */
  async #copyPurgeTime({ poolId, repoId }: PoolIncarnation, signal: AbortSignal): Promise<void> {
    const listings = await listBoth(this.#pass.deps, purgeTimesPrefix(poolId) + repoId, signal);
    if (this.#transfer.outdated(listings).length === 0) return;
    await this.#transfer.copyAll(listings, signal);
    await this.#pass.deps.clock.sleep(timestampResolutionMs, signal);
  }

  async #copyLfs(incarnation: PoolIncarnation, signal: AbortSignal): Promise<void> {
    const listings = await listBoth(this.#pass.deps, incarnationPrefix(incarnation), signal);
    await copyLfsKeys(incarnation, this.#transfer.outdated(listings), listings, { pass: this.#pass, transfer: this.#transfer }, signal);
  }
}
