import { type Stats, statSync } from "node:fs";
import { LRUCache } from "lru-cache";
import { type Clock, entryLimit } from "../../base/index.ts";
import { ignoreMissing } from "./errors.ts";

/** For this long after an access, the kernel is expected to have a directory's entries cached. */
const warmMs = 30_000;

/**
 * Tracks the directories in which a synchronous stat will not block on the disk. It takes two microseconds, against tens through Node's
 * thread pool.
 */
export class WarmDirectories {
  readonly #clock: Clock;
  readonly #accessedMs = new LRUCache<string, number>(entryLimit(10_000));

  constructor(clock: Clock) {
    this.#clock = clock;
  }

  /** Records an access. Returns whether the directory was accessed recently. */
  touch(directory: string): boolean {
    const nowMs = this.#clock.monotonic();
    const accessedMs = this.#accessedMs.get(directory);
    this.#accessedMs.set(directory, nowMs);
    return accessedMs !== undefined && nowMs - accessedMs < warmMs;
  }
}

/** Undefined if nothing is at the path. */
export function statSyncIfExists(path: string): Stats | undefined {
  try {
    return statSync(path, { throwIfNoEntry: false });
  } catch (error) {
    return ignoreMissing(error);
  }
}
