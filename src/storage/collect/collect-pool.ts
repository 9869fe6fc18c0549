import { changeRepository } from "../change-repository.ts";
import type { Generation } from "../generation.ts";
import { parseArtifactName } from "../keys.ts";
import { parseLargeFileKey } from "../large-files/large-file-keys.ts";
import { unneededLargeFiles } from "../large-files/unneeded-large-files.ts";
import { markEnded, markerKeys, writeMarkers } from "../markers.ts";
import type { ListedObject } from "../object-store.ts";
import { gcEpochSlack } from "../transaction-life.ts";
import { checkNotLost } from "./check-not-lost.ts";
import type { Collected } from "./collected.ts";
import { inBatches } from "./in-batches.ts";
import { listPoolFiles, type PoolFiles } from "./pool-files.ts";
import { type CollectDeps, ignoreRaces, type Member, PoolMembers, type PoolMembersOptions } from "./pool-members.ts";
import { writtenAtMs } from "./retained-names.ts";

export interface CollectOptions extends PoolMembersOptions {
  /** The least time between two rises of a repository's collection epoch, in milliseconds. A push has at least this long to finish. */
  readonly epochMs: number;
}

/** A file that no known member needs. */
interface Unneeded extends ListedObject {
  /** The life that uploaded it; "" if its key does not say. */
  readonly repoId: string;
  /** The collection epoch in which an artifact was uploaded. */
  readonly gcEpoch?: number | undefined;
}

/**
 * Deletes what no repository of a pool needs. Several runs may work at the same time, and one may stop or pause anywhere: an artifact is deleted
 * only once nothing can ever name it again, so even a very late deletion is right. Errors: `store_unavailable`; `failed_precondition` if a
 * newer version wrote to a repository of the pool; `corrupt` if the store has lost or damaged something that a repository of the pool needs.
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

  async run(signal: AbortSignal): Promise<Collected> {
    const { store } = this.#deps;
    // The list of files ends before the last list of markers begins. Otherwise the files of a fork that is created meanwhile would be
    // reported as unaccounted.
    const files = await listPoolFiles(store, this.#poolId, signal);
    const members = new PoolMembers(this.#poolId, files, this.#options, this.#deps);
    let unneeded: readonly Unneeded[];
    do {
      if (!(await members.readMarked(signal))) return { deleted: 0, deletedBytes: 0, heldBack: 0, unaccounted: 0 };
      unneeded = this.#unneeded(files, members);
    } while (await members.readEnded(ownersOf(unneeded), signal));
    const judged = (wanted: Fate) => unneeded.filter((file) => fateOf(file, members.lives.get(file.repoId)) === wanted);
    const deletable = judged("delete");
    await inBatches(deletable, ({ key }) => store.delete(key, signal));
    await inBatches([...members.lives.values()], (member) => this.#updateMarkers(member, signal));
    const waiting = judged("wait");
    for (const repoId of ownersOf(waiting)) await this.#raiseEpoch(members.lives.get(repoId), signal);
    const deletedBytes = deletable.reduce((sum, { sizeBytes }) => sum + sizeBytes, 0);
    return { deleted: deletable.length, deletedBytes, heldBack: waiting.length, unaccounted: judged("report").length };
  }

  #unneeded({ artifacts, largeFiles }: PoolFiles, { lives, needed }: PoolMembers): readonly Unneeded[] {
    const present = [...lives].flatMap(([repoId, member]) => ("path" in member ? [{ repoId, ancestors: member.ancestors }] : []));
    return [
      ...[...artifacts].flatMap(([name, object]) => (needed.has(name) ? [] : [{ ...object, repoId: "", ...parseArtifactName(name) }])),
      ...unneededLargeFiles(largeFiles, present, this.#deps.storeTime()).map((object) => ({
        ...object,
        repoId: parseLargeFileKey(object.key)?.repoId ?? "",
      })),
    ];
  }

  /** Replaces the markers of a life that has ended by its end mark, and writes those that a present life lacks. */
  async #updateMarkers(member: Member, signal: AbortSignal): Promise<void> {
    const { store } = this.#deps;
    const life = { ...member.marker, poolId: this.#poolId };
    if (member.state === "ended" && member.keys.length > 0) await markEnded(store, life, member.keys, signal);
    if (!("path" in member)) return;
    const missing = markerKeys(life, member.ancestors.length > 0).filter((key) => !member.keys.includes(key));
    await writeMarkers(store, missing, member.path, signal);
  }

  /** Raises the collection epoch of a repository, so that a push which still uploads its unnamed artifacts can no longer be committed. */
  async #raiseEpoch(member: Member | undefined, signal: AbortSignal): Promise<void> {
    if (member?.state !== "live") return;
    const { epochMs } = this.#options;
    const { path, bumpGen, gcEpoch } = member;
    // The store's times are exact to a second only, so they are not asked where there is nothing to wait for.
    const raisedAtMs = epochMs === 0 ? 0 : await writtenAtMs(path, bumpGen || member.marker.n, member, this.#deps, signal);
    if (raisedAtMs + epochMs > this.#deps.storeTime()) return;
    await checkNotLost(path, this.#deps, signal);
    const change = (base: Generation) => (base.gcEpoch === gcEpoch ? { gcEpoch: gcEpoch + 1, bumpGen: base.n + 1 } : undefined);
    await changeRepository({ path, kind: "collect", life: member, change }, this.#options, this.#deps, signal).catch(ignoreRaces);
  }
}

type Fate = "delete" | "wait" | "report";

/** A file is deleted only if the records of the life that uploaded it show that no transaction can commit it any more. */
function fateOf({ gcEpoch }: Unneeded, owner: Member | undefined): Fate {
  if (!owner || owner.state === "unknown") return "report";
  if (owner.state !== "live" || gcEpoch === undefined) return "delete";
  return owner.gcEpoch > gcEpoch + gcEpochSlack ? "delete" : "wait";
}

function ownersOf(files: readonly Unneeded[]): ReadonlySet<string> {
  return new Set(files.map(({ repoId }) => repoId).filter((repoId) => repoId !== ""));
}
