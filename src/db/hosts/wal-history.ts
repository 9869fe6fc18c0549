import type { Position } from "../position/position.ts";

/** For how long the primary has had WAL that a replica lacks. */
export interface WalLag {
  readonly ms: number;
  /** False if that WAL predates the first check, so that `ms` is only a lower bound. */
  readonly exact: boolean;
}

const maxSamples = 4096;
// The smallest page size. The larger ones are multiples of it.
const pageBytes = 1024n;
const pageHeaderBytes = 40n;

/** When the primary was first seen with each WAL position. Its time stands still between the primary's responses. */
export class WalHistory {
  /** The end of the flushed WAL at the primary's latest response. */
  flushed: Position | undefined;
  /** The time of that response, by the monotonic clock. */
  respondedAtMs = 0;
  /** In ascending order. */
  #samples: { readonly lsn: bigint; readonly atMs: number }[] = [];

  /** Adds a response of the primary. `insertLsn` includes WAL that is not flushed yet. */
  record(flushed: Position, insertLsn: bigint, atMs: number): void {
    const before = this.flushed?.systemId === flushed.systemId ? this.flushed.lsn : undefined;
    this.flushed = flushed;
    this.respondedAtMs = atMs;
    if (before === undefined) this.#samples = [];
    // A failover may lose the end of the WAL.
    else if (flushed.lsn < before) this.#samples = this.#samples.filter(({ lsn }) => lsn <= flushed.lsn);
    // The WAL writer flushes whole pages. No replica can replay a record before its rest is flushed.
    const endsInRecord = flushed.lsn % pageBytes === 0n && insertLsn > flushed.lsn + pageHeaderBytes;
    if (!endsInRecord) this.#add(flushed.lsn, atMs);
    else if (before !== undefined && before < flushed.lsn) this.#add(before, atMs);
  }

  /** The lag of a replica that had replayed up to `replayLsn` at `atMs`. Undefined without samples. */
  lagOf(replayLsn: bigint, atMs: number): WalLag | undefined {
    if (this.#samples.length === 0) return undefined;
    const index = this.#samples.findIndex(({ lsn }) => lsn > replayLsn);
    const missing = this.#samples[index];
    if (!missing) return { ms: 0, exact: true };
    return { ms: Math.max(0, Math.min(atMs, this.respondedAtMs) - missing.atMs), exact: index > 0 };
  }

  #add(lsn: bigint, atMs: number): void {
    if (lsn <= (this.#samples.at(-1)?.lsn ?? -1n)) return;
    this.#samples.push({ lsn, atMs });
    // Old samples need less resolution.
    if (this.#samples.length > maxSamples) this.#samples = this.#samples.filter((_, i) => i % 2 === 0 || i > maxSamples / 2);
  }
}
