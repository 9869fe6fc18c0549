import { type Clock, Coalescer, neverAborted } from "../../base/index.ts";
import type { WalEnd } from "../hosts/wal-end.ts";
import type { Position } from "../position/position.ts";

/** The writes that were acknowledged between two position queries. */
export class WriteBatch {
  #position: Position | undefined;
  /** Its own query failed, so a later batch's position stands for it. */
  #later: WriteBatch | undefined;

  /** A position that covers these writes. Undefined while none is known. */
  get position(): Position | undefined {
    let batch: WriteBatch = this;
    while (batch.#later) batch = batch.#later;
    return batch.#position;
  }

  locate(position: Position): void {
    this.#position = position;
  }

  deferTo(later: WriteBatch): void {
    this.#later = later;
  }
}

// Up to 400 writes a second get a query each, in bursts of 4. Beyond that the queries would slow the writes down.
const promptGapMs = 2.5;
const promptBurst = 4;
// Otherwise one query covers the writes of this time.
const batchMs = 25;
// A failed query is retried this often if no further write or read causes one.
const maxRetries = 3;

/** Learns the positions of writes soon after they are acknowledged, so that replicas can serve them if the primary then fails. */
export class WritePositions {
  /** The batch of this process's latest acknowledged write. */
  latest: WriteBatch | undefined;
  readonly #clock: Clock;
  readonly #queryPrimary: () => Promise<WalEnd>;
  readonly #queries = new Coalescer<Position>();
  /** The batch that the next query covers. */
  #open: WriteBatch | undefined;
  #timer: Disposable | undefined;
  #failures = 0;
  /** A leaky bucket of the latest writes: it is empty at this time. */
  #calmAtMs = Number.NEGATIVE_INFINITY;

  /** `queryPrimary` never rejects. Its position's system is "" if the primary does not respond. */
  constructor(queryPrimary: () => Promise<WalEnd>, clock: Clock) {
    this.#queryPrimary = queryPrimary;
    this.#clock = clock;
  }

  /** The end of the primary's WAL, queried after this call began. */
  current(): Promise<Position> {
    return this.#queries.run("", neverAborted, () => this.#query());
  }

  /** Records an acknowledged write. */
  acknowledged(): WriteBatch {
    this.#open ??= new WriteBatch();
    this.latest = this.#open;
    return this.#open;
  }

  /** Queries the position of the writes so far: at once, unless writes are very frequent. */
  locateNow(): void {
    const nowMs = this.#clock.monotonic();
    this.#calmAtMs = Math.min(Math.max(this.#calmAtMs, nowMs) + promptGapMs, nowMs + batchMs);
    if (this.#calmAtMs - nowMs > promptBurst * promptGapMs) this.locateSoon();
    else if (this.#open) void this.current();
  }

  /** Queries it shortly, unless another caller has done so by then. */
  locateSoon(): void {
    this.#timer ??= this.#clock.timer(batchMs, () => {
      this.#timer = undefined;
      if (this.#open) void this.current();
    });
  }

  async #query(): Promise<Position> {
    const batch = this.#open;
    this.#open = undefined;
    const { committedLsn, ...position } = await this.#queryPrimary();
    // Other sessions' unflushed WAL dies with the primary, so no replica would ever reach the end.
    if (batch) this.#locate(batch, { ...position, lsn: committedLsn ?? position.lsn });
    return position;
  }

  #locate(batch: WriteBatch, position: Position): void {
    if (position.systemId !== "") {
      this.#failures = 0;
      batch.locate(position);
      return;
    }
    if (this.#open) batch.deferTo(this.#open);
    else this.#open = batch;
    if (++this.#failures <= maxRetries) this.locateSoon();
  }
}
