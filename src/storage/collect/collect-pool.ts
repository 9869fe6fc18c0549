import { inBatches, type ListedObject } from "../../objectstore/index.ts";
import { changeRepository } from "../commit/change-repository.ts";
import { gcEpochSlack } from "../commit/commit-blocker.ts";
import { parseLfsKey } from "../lfs/lfs-keys.ts";
import { checkNotLost } from "../records/damage-error.ts";
import { formatOf } from "../records/formats.ts";
import type { Generation } from "../records/generation.ts";
import { parseArtifactName } from "../records/keys.ts";
import { markerKeys, writeMarkers, writeTombstone } from "../records/markers.ts";
import { writtenAtMs } from "../records/retained-names.ts";
import { listPoolFiles, type PoolFiles } from "./pool-files.ts";
import { type CollectDeps, ignoreRaces, type Member, PoolMembers, type PoolMembersOptions } from "./pool-members.ts";

/** The age at which an upload that no node has accepted is abandoned. Signed URLs expire long before. */
const maxUploadAgeMs = 7 * 24 * 3_600_000;

/** The result of a run, and what it leaves to do. */
export interface SweepResult extends CollectResult {
  /** Whether a later run has nothing to do unless the pool is written to: no garbage is waiting, and nothing is pending or will expire. */
  readonly isClean: boolean;
  /** Whether the newest record of a live repository has no checksum. */
  readonly lacksChecksums: boolean;
}

export interface CollectOptions extends PoolMembersOptions {
  /** Minimum time between two bumps of a repository's collection epoch, in milliseconds. A push has at least this long to finish. */
  readonly epochMs: number;
}

/** A file that no known member needs. */
interface UnneededFile extends ListedObject {
  /** The incarnation that uploaded it; "" if its key does not say. */
  readonly repoId: string;
  /** The collection epoch in which an artifact was uploaded. */
  readonly gcEpoch?: number | undefined;
}

const postponed: SweepResult = { deleted: 0, deletedBytes: 0, heldBack: 0, unaccounted: 0, isClean: false, lacksChecksums: false };

/**
 * Deletes what no repository of a pool needs. Runs may overlap, and one may stop or pause anywhere: an artifact is deleted only once
 * nothing can ever reference it again, so even a very late deletion is safe. Errors: `store_unavailable`; `failed_precondition` if a newer
 * version wrote to a repository of the pool; `corrupt` if the store has lost or damaged something that a repository of the pool needs.
 */
export class PoolCollector {
  readonly #poolId: string;
  readonly #options: CollectOptions;
  readonly #deps: CollectDeps;

  constructor(poolId: string, options: CollectOptions, deps: CollectDeps) {
    this.#poolId = poolId;
    this.#options = options;
    this.#deps = deps;
  }

  async run(signal: AbortSignal): Promise<SweepResult> {
    const { store } = this.#deps;
    // The list of files ends before the last list of markers begins. Otherwise the files of a fork that is created meanwhile would be
    // reported as unaccounted.
    const files = await listPoolFiles(store, this.#poolId, signal);
    const members = new PoolMembers(this.#poolId, files, this.#options, this.#deps);
    let unneeded: readonly UnneededFile[];
    do {
      if (!(await members.readMarkers(signal))) return postponed;
      unneeded = this.#unneeded(files, members);
    } while (await members.readEnded(ownersOf(unneeded), signal));
    const filesWithAction = (action: Action) =>
      unneeded.filter((file) => actionFor(file, members.incarnations.get(file.repoId)) === action);
    const deletable = filesWithAction("delete");
    await inBatches(deletable, ({ key }) => store.delete(key, signal));
    await inBatches([...members.incarnations.values()], (member) => this.#updateMarkers(member, signal));
    const waiting = filesWithAction("wait");
    for (const repoId of ownersOf(waiting)) await this.#bumpEpoch(members.incarnations.get(repoId), signal);
    const deletedBytes = deletable.reduce((sum, { sizeBytes }) => sum + sizeBytes, 0);
    return {
      deleted: deletable.length,
      deletedBytes,
      heldBack: waiting.length,
      unaccounted: filesWithAction("report").length,
      isClean: deletable.length === unneeded.length && !changesWithTime(files, members, deletable),
      lacksChecksums: [...members.incarnations.values()].some((member) => member.state === "live" && member.format < formatOf.checksum),
    };
  }

  #unneeded({ artifacts, lfsObjects }: PoolFiles, { incarnations, needed }: PoolMembers): readonly UnneededFile[] {
    const present = [...incarnations].flatMap(([repoId, member]) => ("path" in member ? [{ repoId, ancestors: member.ancestors }] : []));
    return [
      ...[...artifacts].flatMap(([name, object]) => (needed.has(name) ? [] : [{ ...object, repoId: "", ...parseArtifactName(name) }])),
      ...unneededLfsObjects(lfsObjects, present, this.#deps.storeTime()).map((object) => ({
        ...object,
        repoId: parseLfsKey(object.key)?.repoId ?? "",
      })),
    ];
  }

  /** Replaces the markers of an ended incarnation with its tombstone, and writes the missing markers of a present one. */
  async #updateMarkers(member: Member, signal: AbortSignal): Promise<void> {
    const { store } = this.#deps;
    const incarnation = { ...member.marker, poolId: this.#poolId };
    if (member.state === "ended" && member.keys.length > 0) await writeTombstone(store, incarnation, member.keys, signal);
    if (!("path" in member)) return;
    const missing = markerKeys(incarnation, member.ancestors.length > 0).filter((key) => !member.keys.includes(key));
    await writeMarkers(store, missing, member.path, signal);
  }

  /**
   * Bumps the collection epoch of a repository, so that a push which is still uploading its unreferenced artifacts can no longer be
   * committed.
   */
  async #bumpEpoch(member: Member | undefined, signal: AbortSignal): Promise<void> {
    if (member?.state !== "live") return;
    const { epochMs } = this.#options;
    const { path, bumpGen, gcEpoch } = member;
    // The store's timestamps have a resolution of one second, so they are not consulted if there is nothing to wait for.
    const bumpedAtMs = epochMs === 0 ? 0 : await writtenAtMs(path, bumpGen || member.marker.n, member, this.#deps, signal);
    if (bumpedAtMs + epochMs > this.#deps.storeTime()) return;
    await checkNotLost(path, this.#deps, signal);
    const change = (base: Generation) => (base.gcEpoch === gcEpoch ? { gcEpoch: gcEpoch + 1, bumpGen: base.n + 1 } : undefined);
    await changeRepository({ path, kind: "collect", incarnation: member, change }, this.#options, this.#deps, signal).catch(ignoreRaces);
  }
}

type Action = "delete" | "wait" | "report";

/** A file is deleted only if the records of the incarnation that uploaded it show that no transaction can commit it any more. */
function actionFor({ gcEpoch }: UnneededFile, owner: Member | undefined): Action {
  if (!owner || owner.state === "unknown") return "report";
  if (owner.state !== "live" || gcEpoch === undefined) return "delete";
  return owner.gcEpoch > gcEpoch + gcEpochSlack ? "delete" : "wait";
}

/** Whether something that the pool needs now can become garbage without a write. */
function changesWithTime(files: PoolFiles, { incarnations, needed, current }: PoolMembers, deleted: readonly UnneededFile[]): boolean {
  const deletedKeys = new Set(deleted.map(({ key }) => key));
  return (
    [...incarnations.values()].some((member) => (member.state === "live" ? member.expiresAtMs !== 0 : member.state !== "ended")) ||
    [...needed].some((name) => !current.has(name)) ||
    files.lfsObjects.some(({ key }) => parseLfsKey(key)?.kind === "upload" && !deletedKeys.has(key))
  );
}

function ownersOf(files: readonly UnneededFile[]): ReadonlySet<string> {
  return new Set(files.map(({ repoId }) => repoId).filter((repoId) => repoId !== ""));
}

/** The result of a garbage collection run. */
export interface CollectResult {
  readonly deleted: number;
  readonly deletedBytes: number;
  /** Unreferenced artifacts that a running push may still commit. A later run deletes them. */
  readonly heldBack: number;
  /** Files that stay because nothing shows whether their repository exists or has ended. */
  readonly unaccounted: number;
}

/** An incarnation of a repository in the pool that exists or can still be restored. */
export interface PoolMember {
  readonly repoId: string;
  /** The incarnations that this one was forked from, directly or through other forks. */
  readonly ancestors: readonly string[];
}

/**
 * Returns the objects below `lfsPrefix` that none of `members` needs. List the objects first, and then all members.
 *
 * An LFS object is needed until its incarnation and all descendants are gone. Once unneeded, it stays so, since a fork starts only from an
 * incarnation that still exists; so it may be deleted at any later time. An upload counts as abandoned by age alone, because losing it only
 * costs a retry.
 */
export function unneededLfsObjects(objects: readonly ListedObject[], members: readonly PoolMember[], nowMs: number): ListedObject[] {
  const own = new Set(members.map(({ repoId }) => repoId));
  const inherited = new Set(members.flatMap(({ ancestors }) => ancestors));
  const isNeeded = ({ key, lastModifiedMs }: ListedObject) => {
    const parts = parseLfsKey(key);
    switch (parts?.kind) {
      case "file":
        return own.has(parts.repoId) || inherited.has(parts.repoId);
      case "lock":
        return own.has(parts.repoId);
      case "upload":
        return own.has(parts.repoId) && nowMs - lastModifiedMs < maxUploadAgeMs;
      default:
        return true;
    }
  };
  return objects.filter((object) => !isNeeded(object));
}
