import { inBatches, listAll, readStoreTime, type StoreDeps } from "../../objectstore/index.ts";
import { checkpointsPrefix } from "../records/keys.ts";
import { type ChangeMark, listChangeMarks, markLifeMs, writeChangeMark } from "./change-marks.ts";

/** A part of the full pass: the pools whose ids start with the same two digits. */
export interface Shard {
  readonly prefix: string;
  /** The keys of its checkpoints. */
  readonly keys: readonly string[];
}

const shardCount = 256;
/** The store's time is extrapolated for this long, so that a node's clock cannot drift far. */
const storeTimeValidMs = 5 * 60_000;
/** A checkpoint whose timestamp is further from the time in its name was copied, or restored from a backup. */
const maxCheckpointDelayMs = 10 * 60_000;

/** The marks that tell a garbage sweep which pools are due. Errors: `store_unavailable`. */
export class SweepMarks {
  readonly #deps: StoreDeps;
  #reading: { readonly atMs: number; readonly storeTime: () => number } | undefined;

  constructor(deps: StoreDeps) {
    this.#deps = deps;
  }

  /** Like `readStoreTime`, but reuses a recent reading. */
  async storeTime(signal: AbortSignal): Promise<() => number> {
    const atMs = this.#deps.clock.monotonic();
    if (!this.#reading || atMs - this.#reading.atMs >= storeTimeValidMs) {
      this.#reading = { atMs, storeTime: await readStoreTime(this.#deps, signal) };
    }
    return this.#reading.storeTime;
  }

  changeMarks(signal: AbortSignal): AsyncIterable<ChangeMark> {
    return listChangeMarks(this.#deps.store, signal);
  }

  /**
   * Deletes the marks that a collection has made obsolete, and leaves at least one unless the pool is clean. `marks` were listed before
   * the collection, which began at `startedAtMs` by the store's clock.
   */
  async update(
    poolId: string,
    marks: readonly ChangeMark[],
    { isClean, startedAtMs }: { readonly isClean: boolean; readonly startedAtMs: number },
    signal: AbortSignal,
  ): Promise<void> {
    if (!isClean && marks.length === 0) return await writeChangeMark({ poolId }, this.#deps, signal);
    // Concurrent collectors must agree on the mark that stays.
    const newestFirst = marks.toSorted((a, b) => b.writtenAtMs - a.writtenAtMs || (a.key < b.key ? -1 : 1));
    const obsolete = newestFirst.slice(isClean ? 0 : 1).filter(({ writtenAtMs }) => writtenAtMs + markLifeMs <= startedAtMs);
    await inBatches(obsolete, ({ key }) => this.#deps.store.delete(key, signal));
  }

  /** The shards that are due for a full pass. Each falls due once per interval, at its own offset, which spreads the work evenly. */
  async dueShards(intervalMs: number, signal: AbortSignal): Promise<readonly Shard[]> {
    const checkpoints = await listAll(this.#deps.store, checkpointsPrefix, signal);
    const nowMs = (await this.storeTime(signal))();
    return Array.from({ length: shardCount }, (_, at) => at).flatMap((at) => {
      const prefix = at.toString(16).padStart(2, "0");
      const keyPrefix = `${checkpointsPrefix}${prefix}.`;
      const own = checkpoints.filter(({ key }) => key.startsWith(keyPrefix));
      const periodOf = (timeMs: number) => Math.floor(timeMs / intervalMs - at / shardCount);
      const isDone = own.some(({ key, lastModifiedMs }) => {
        const passedAtMs = Number(key.slice(keyPrefix.length));
        return Math.abs(lastModifiedMs - passedAtMs) <= maxCheckpointDelayMs && periodOf(passedAtMs) === periodOf(nowMs);
      });
      return isDone ? [] : [{ prefix, keys: own.map(({ key }) => key) }];
    });
  }

  /** Records that each pool of the shard is clean or has a change mark. */
  async finishShard({ prefix, keys }: Shard, signal: AbortSignal): Promise<void> {
    const { store } = this.#deps;
    const key = `${checkpointsPrefix}${prefix}.${Math.floor((await this.storeTime(signal))())}`;
    await store.put(key, new Uint8Array(), signal);
    await inBatches(
      keys.filter((old) => old !== key),
      (old) => store.delete(old, signal),
    );
  }

  /** Makes every shard due. */
  async resetFullPass(signal: AbortSignal): Promise<void> {
    const { store } = this.#deps;
    await inBatches(await listAll(store, checkpointsPrefix, signal), ({ key }) => store.delete(key, signal));
  }
}
