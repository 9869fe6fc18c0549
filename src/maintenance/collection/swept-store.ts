/** A stored hint that a pool may hold garbage. */
export interface PoolMark {
  readonly key: string;
  readonly poolId: string;
  readonly writtenAtMs: number;
}

/** The pools whose ids start with `prefix`, and the keys that record their last full pass. */
interface Shard {
  readonly prefix: string;
  readonly keys: readonly string[];
}

/** The marks that say which pools are due; see `SweepMarks` of the storage. */
export interface DueMarks {
  storeTime(signal: AbortSignal): Promise<() => number>;
  changeMarks(signal: AbortSignal): AsyncIterable<PoolMark>;
  update(
    poolId: string,
    marks: readonly PoolMark[],
    collection: { readonly isSettled: boolean; readonly startedAtMs: number },
    signal: AbortSignal,
  ): Promise<void>;
  dueShards(intervalMs: number, signal: AbortSignal): Promise<readonly Shard[]>;
  finishShard(shard: Shard, signal: AbortSignal): Promise<void>;
  resetFullPass(signal: AbortSignal): Promise<void>;
}

interface SweptPool {
  readonly deleted: number;
  readonly deletedBytes: number;
  readonly unaccounted: number;
  readonly isSettled: boolean;
  readonly lacksChecksums: boolean;
}

/** What a sweep needs of `StorageHousekeeping`. */
export interface SweptPools {
  pools(signal: AbortSignal, idPrefix: string): AsyncIterable<readonly string[]>;
  sweepPool(poolId: string, storeTime: () => number, signal: AbortSignal): Promise<SweptPool>;
  addChecksums(poolId: string, signal: AbortSignal): Promise<number>;
}
