import { LRUCache } from "lru-cache";
import { backoffMs, type Clock } from "../../base/index.ts";

/** A PUT costs about as much as this many GETs, so that many misses within the window pay for a lease record. */
const missesPerRecord = 12;
const missWindowMs = 60_000;
/** Records are permanent. Two nodes that disagree about the owners would otherwise replace each other in them without end. */
const cooldown = { firstMs: 5000, maxMs: 3_600_000 };

interface Misses {
  sinceMs: number;
  count: number;
  /** The records that followed each other closely, and when the last one was due. */
  records: number;
  recordAtMs: number;
}

/** Decides when reads of a repository are frequent enough for a lease record. */
export class LeaseRecordPolicy {
  readonly #clock: Clock;
  readonly #misses = new LRUCache<string, Misses>({ maxSize: 10_000, sizeCalculation: () => 1 });

  constructor(clock: Clock) {
    this.#clock = clock;
  }

  /** Notes a miss that a record would have avoided. Returns whether one is due. */
  noteMiss(path: string): boolean {
    const nowMs = this.#clock.monotonic();
    const misses = this.#misses.get(path) ?? { sinceMs: nowMs, count: 0, records: 0, recordAtMs: nowMs };
    this.#misses.set(path, misses);
    if (nowMs - misses.sinceMs >= missWindowMs) Object.assign(misses, { sinceMs: nowMs, count: 0 });
    const cooldownMs = misses.records === 0 ? 0 : backoffMs(misses.records, cooldown.firstMs, cooldown.maxMs);
    const sinceRecordMs = nowMs - misses.recordAtMs;
    if (++misses.count < missesPerRecord || sinceRecordMs < cooldownMs) return false;
    const records = sinceRecordMs > 2 * cooldownMs + missWindowMs ? 1 : misses.records + 1;
    this.#misses.set(path, { sinceMs: nowMs, count: 0, records, recordAtMs: nowMs });
    return true;
  }
}
