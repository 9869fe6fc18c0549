import { CodedError, randomHex } from "../../base/index.ts";
import { findObject, listAll } from "../../objectstore/index.ts";
import { adoptOutcome, type ChangeDeps, type ChangeOptions, newTransaction } from "../commit/change-repository.ts";
import { isExpired, removeRepository } from "../lifecycle/lifecycle.ts";
import { checkNotLost, damageError, type LostRecordsDeps } from "../records/damage-error.ts";
import { firstGeneration } from "../records/first-generation.ts";
import { artifactsOf, type Generation } from "../records/generation.ts";
import { lastOfIncarnation } from "../records/incarnation-span.ts";
import {
  artifactKey,
  decodeRepositoryPath,
  encodeRepositoryPath,
  forkMarkersPrefix,
  idByteCount,
  type MarkerParts,
  markersPrefix,
  parseMarkerName,
  purgeTimesPrefix,
  tombstonesPrefix,
} from "../records/keys.ts";
import { findMarker } from "../records/markers.ts";
import { readRetained, restoreMarginMs } from "../records/retained-names.ts";
import { fillSlot } from "../records/slot.ts";
import { successor } from "../records/successor.ts";
import type { PoolFiles } from "./pool-files.ts";

export interface CollectRequest {
  /** Does not wait for running pushes. */
  readonly atOnce: boolean;
  /** The incarnations of this path have no retention: only a live newest generation is kept. */
  readonly purgedPath?: string | undefined;
}

export interface PoolMembersOptions extends ChangeOptions, Pick<CollectRequest, "purgedPath"> {
  /** How long artifacts of a superseded generation are retained for slow readers and for a restore, in milliseconds. */
  readonly keepMs: number;
  /** After this time, a repository whose creation began but never wrote a record is abandoned, in milliseconds. */
  readonly pendingMs: number;
}

export interface CollectDeps extends ChangeDeps, LostRecordsDeps {
  /** The time on the store's clock; see `readStoreTime`. */
  readonly storeTime: () => number;
  /** Called for each incarnation with the artifacts that its retained generations reference. */
  readonly onRetained?: (path: string, names: ReadonlySet<string>) => void;
}

/** An incarnation and the keys of its markers. Without keys, it was found by its tombstone. */
interface FoundIncarnation {
  readonly marker: MarkerParts;
  readonly keys: readonly string[];
}

/** The state of an incarnation according to the records. A pool may have many members, so their generations are not held in memory. */
type MemberState =
  | ({ readonly state: "live" } & Pick<
      Generation,
      "path" | "repoId" | "n" | "gcEpoch" | "bumpGen" | "ancestors" | "expiresAtMs" | "format"
    >)
  /** Removed, and still restorable. */
  | ({ readonly state: "retained" } & Pick<Generation, "path" | "ancestors">)
  /** Removed and no longer restorable, or never begun and unable to begin. */
  | { readonly state: "ended" }
  /** There is no evidence for any other state. */
  | { readonly state: "unknown" };

export type Member = FoundIncarnation & MemberState;

/**
 * Determines which incarnations use a pool, and what they need. Markers and tombstones only point to the records, which are authoritative.
 */
export class PoolMembers {
  /** By repository id. */
  readonly incarnations = new Map<string, Member>();
  /** The artifacts that retained generations reference. */
  readonly needed = new Set<string>();
  /** Those of them that the newest generation of a live repository references. */
  readonly current = new Set<string>();
  /** When each incarnation was purged last, by repository id. Only a purge reads this. */
  readonly #purgedAtMs = new Map<string, number>();
  readonly #poolId: string;
  readonly #files: PoolFiles;
  readonly #options: PoolMembersOptions;
  readonly #deps: CollectDeps;

  constructor(poolId: string, files: PoolFiles, options: PoolMembersOptions, deps: CollectDeps) {
    this.#poolId = poolId;
    this.#files = files;
    this.#options = options;
    this.#deps = deps;
  }

  /**
   * Reads the incarnations that have a marker, until no new one appears. Returns false, and stops, if one was begun so recently that its
   * first generation may still be written.
   */
  async readMarkers(signal: AbortSignal): Promise<boolean> {
    if (this.#options.purgedPath !== undefined) await this.#readPurgeTimes(signal);
    for (;;) {
      const fresh = (await this.#listMarkers(signal)).filter(({ marker }) => !this.incarnations.has(marker.repoId));
      for (const { marker, keys, writtenAtMs } of fresh) {
        const mayBePending = writtenAtMs + this.#options.pendingMs > this.#deps.storeTime();
        const memberState = await this.#read({ marker, keys }, mayBePending, signal);
        if (!memberState) return false;
        this.incarnations.set(marker.repoId, { marker, keys, ...memberState });
      }
      if (fresh.length === 0) return true;
    }
  }

  /**
   * Reads those of the incarnations that have a tombstone. Returns whether one of them needs files after all: the store may have lost the
   * record of its removal, or the retention may have been extended.
   */
  async readEnded(repoIds: ReadonlySet<string>, signal: AbortSignal): Promise<boolean> {
    let isAnyPresent = false;
    for (const repoId of repoIds) {
      if (this.incarnations.has(repoId)) continue;
      const marker = await findMarker(this.#deps.store, tombstonesPrefix(this.#poolId), repoId, signal);
      const memberState = marker && (await this.#read({ marker, keys: [] }, false, signal));
      if (!marker || !memberState) continue;
      this.incarnations.set(repoId, { marker, keys: [], ...memberState });
      isAnyPresent ||= "path" in memberState;
    }
    return isAnyPresent;
  }

  /** Without them, two purged repositories that shared a pack would each retain it during the purge of the other. */
  async #readPurgeTimes(signal: AbortSignal): Promise<void> {
    const prefix = purgeTimesPrefix(this.#poolId);
    for (const { key, lastModifiedMs } of await listAll(this.#deps.store, prefix, signal)) {
      this.#purgedAtMs.set(key.slice(prefix.length), lastModifiedMs);
    }
  }

  async #listMarkers(signal: AbortSignal): Promise<readonly (FoundIncarnation & { readonly writtenAtMs: number })[]> {
    const incarnations = new Map<string, FoundIncarnation & { readonly writtenAtMs: number }>();
    for (const prefix of [markersPrefix(this.#poolId), forkMarkersPrefix(this.#poolId)]) {
      for (const { key, lastModifiedMs } of await listAll(this.#deps.store, prefix, signal)) {
        const marker = parseMarkerName(key.slice(prefix.length));
        if (!marker) throw new CodedError("corrupt", "a pool has an object that is no marker", { key });
        const { keys = [], writtenAtMs = 0 } = incarnations.get(marker.repoId) ?? {};
        incarnations.set(marker.repoId, { marker, keys: [...keys, key], writtenAtMs: Math.max(writtenAtMs, lastModifiedMs) });
      }
    }
    return [...incarnations.values()];
  }

  /** Undefined if the incarnation is pending. */
  async #read({ marker, keys }: FoundIncarnation, mayBePending: boolean, signal: AbortSignal): Promise<MemberState | undefined> {
    const { reader, storeTime } = this.#deps;
    // The files of an incarnation that has lost all its records are the only way to recover it.
    const hadRecords = this.#files.written.has(marker.repoId);
    for (;;) {
      const newest = await reader.newestOfEncoded(marker.encodedPath, signal);
      if (!newest || newest.n < marker.n) {
        if (mayBePending) return undefined;
        if (hadRecords || (newest?.n ?? 0) < marker.n - 1) return { state: "unknown" };
        // Its writer aborted, and wrote the tombstone.
        if (keys.length === 0) return { state: "ended" };
        const path = newest?.path ?? (await this.#pathOf({ marker, keys }, signal));
        if (path === undefined) return await this.#withoutPath(marker, signal);
        await checkNotLost(path, this.#deps, signal);
        await this.#fence(path, marker, newest, signal);
      } else if (newest.repoId === marker.repoId && isExpired(newest, storeTime())) {
        await checkNotLost(newest.path, this.#deps, signal);
        await removeRepository(newest.path, { expiredAtMs: storeTime() }, this.#options, this.#deps, signal).catch(ignoreRaces);
      } else {
        const last = await lastOfIncarnation(marker, newest, this.#deps, signal);
        if (last) return await this.#readBegun(last, newest, signal);
        // Another writer got the slot, so this incarnation never began and never will.
        return { state: hadRecords ? "unknown" : "ended" };
      }
    }
  }

  async #readBegun(last: Generation, newest: Generation, signal: AbortSignal): Promise<MemberState> {
    const { path, repoId, n, gcEpoch, bumpGen } = last;
    const isLive = last === newest && newest.state === "live";
    const marginMs = !isLive && this.#files.withLfsObjects.has(repoId) ? restoreMarginMs : 0;
    const purgedAtMs = path === this.#options.purgedPath ? Number.POSITIVE_INFINITY : this.#purgedAtMs.get(repoId);
    // A prune and the purge time that follows it may have the same timestamp.
    const sinceMs = Math.max(this.#deps.storeTime() - this.#options.keepMs - marginMs, (purgedAtMs ?? Number.NEGATIVE_INFINITY) + 1);
    const { names, held, ancestors } = await readRetained(last, newest, sinceMs, this.#deps, signal);
    for (const name of names) this.needed.add(name);
    this.#deps.onRetained?.(path, names);
    if (!isLive) return held ? { state: "retained", path, ancestors } : { state: "ended" };
    await this.#checkComplete(newest, signal);
    for (const { name } of artifactsOf(newest)) this.current.add(name);
    return { state: "live", path, repoId, n, gcEpoch, bumpGen, ancestors, expiresAtMs: newest.expiresAtMs, format: newest.format };
  }

  /**
   * Throws if the store lacks a file of a newest generation. Its objects may survive only in files that look like garbage, and a record
   * without a checksum may have a damaged name in place of the right one.
   */
  async #checkComplete(newest: Generation, signal: AbortSignal): Promise<void> {
    const { store, reader } = this.#deps;
    for (const { name, sizeBytes } of artifactsOf(newest)) {
      const key = artifactKey(this.#poolId, name);
      const found = this.#files.artifacts.get(name) ?? (await findObject(store, key, signal));
      if (found?.sizeBytes === sizeBytes) continue;
      // A later generation may have dropped the file, and another collector deleted it.
      const current = await reader.newest(newest.path, signal);
      if (current && !artifactsOf(current).some((artifact) => artifact.name === name)) continue;
      throw damageError("nothing was collected, because the store lost or truncated a file of a repository", {
        relativePath: newest.path,
        key,
      });
    }
  }

  /** Fills the slot of a repository whose creation began but never wrote a record, so that it no longer can. */
  async #fence(path: string, { n }: MarkerParts, before: Generation | undefined, signal: AbortSignal): Promise<void> {
    const transaction = newTransaction({ kind: "give up", actor: "" }, this.#options, this.#deps);
    const id = () => randomHex(this.#deps.random, idByteCount);
    const incarnation = { path, n, parentDigest: "", repoId: id(), poolId: id(), objectFormat: "sha1" } as const;
    const draft = before ? successor(before, transaction) : { ...firstGeneration(incarnation, transaction), state: "deleted" as const };
    const record = this.#deps.encode(draft);
    const outcome = await fillSlot(this.#deps, record, signal);
    if (outcome.outcome === "unresolved") throw outcome.error;
    adoptOutcome(outcome, record.generation, this.#deps);
  }

  /** The path of an incarnation, of which its markers' keys may hold only a digest. Undefined if no marker has it in its body. */
  async #pathOf({ marker: { encodedPath }, keys }: FoundIncarnation, signal: AbortSignal): Promise<string | undefined> {
    const known = decodeRepositoryPath(encodedPath);
    if (known !== undefined) return known;
    const bodies = await Promise.all(keys.map((key) => this.#deps.store.get(key, 4096, signal)));
    return bodies.map((body) => Buffer.from(body ?? []).toString("utf8")).find((path) => encodeRepositoryPath(path) === encodedPath);
  }

  /**
   * A pending incarnation whose slot cannot be filled. Either it has ended meanwhile, or a version without forks wrote its marker without a
   * body, in which case it references no files of others.
   */
  async #withoutPath({ repoId }: MarkerParts, signal: AbortSignal): Promise<MemberState> {
    return { state: (await findMarker(this.#deps.store, tombstonesPrefix(this.#poolId), repoId, signal)) ? "ended" : "unknown" };
  }
}

/**
 * If the repository was removed, or another collector bumped its epoch, or the outcome is unknown, the next read shows what is left to do.
 */
export function ignoreRaces(error: unknown): void {
  const isRace = (["repository_not_found", "conflict", "outcome_unknown"] as const).some((code) => CodedError.is(error, code));
  if (!isRace) throw error;
}
