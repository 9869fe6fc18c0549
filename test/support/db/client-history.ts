/** One write of a client. It sets the register `key` to `value`, which is greater than all earlier values. */
export interface WriteEvent {
  readonly session: number;
  readonly key: string;
  readonly value: number;
  readonly startMs: number;
  readonly endMs: number;
  /** The result that the client received: done, certainly not done, or unknown. */
  readonly outcome: "acknowledged" | "refused" | "unknown";
  /** When its session ended. Later sessions with the key must see the write. */
  readonly publishedMs: number;
}

/** One read of a register. */
export interface ReadEvent {
  readonly session: number;
  /** When its session began. */
  readonly sessionMs: number;
  /** Whether its session sticks to the key. */
  readonly sticky: boolean;
  readonly key: string;
  readonly startMs: number;
  readonly endMs: number;
  /** Undefined if the read failed. */
  readonly value: number | undefined;
}

/** What clients did, and the results that they received. */
export interface ClientHistory {
  readonly writes: readonly WriteEvent[];
  readonly reads: readonly ReadEvent[];
}

/**
 * Returns the violations in a history as sentences. `found` are the values that the servers had at the end.
 * An acknowledged write must be there, a refused one must not. A read must see the acknowledged writes of its own
 * session, and those of earlier sessions with its key. Within a session reads must not go back in time. No read may
 * return a value that was never written.
 */
export function brokenPromises({ writes, reads }: ClientHistory, found: ReadonlySet<number>): string[] {
  const broken: string[] = [];
  for (const { key, value, outcome } of writes) {
    if (outcome === "acknowledged" && !found.has(value)) broken.push(`lost: ${value} of ${key} was acknowledged`);
    if (outcome === "refused" && found.has(value)) broken.push(`done all the same: ${value} of ${key} was refused`);
  }
  const byValue = new Map(writes.map((write) => [write.value, write]));
  const byKey = groupedByKey(writes);
  const newest = new Map<number, ReadEvent>();
  for (const read of [...reads].sort((a, b) => a.startMs - b.startMs)) {
    const { value, key } = read;
    if (value === undefined) continue;
    const write = byValue.get(value);
    if (value !== 0 && (write?.key !== key || write.outcome === "refused" || write.startMs > read.endMs)) {
      broken.push(`invented: ${value} of ${key}`);
    }
    const own = (byKey.get(key) ?? []).filter((write) => mustSee(read, write)).reduce((most, write) => Math.max(most, write.value), 0);
    if (value < own)
      broken.push(`stale: ${value} of ${key}, whose caller had received the acknowledgement of ${own}, at ${Math.round(read.startMs)} ms`);
    const before = newest.get(read.session);
    if (before?.value !== undefined && before.key === key && before.endMs <= read.startMs && value < before.value) {
      broken.push(`backwards: ${value} of ${key} after ${before.value} in one session`);
    }
    newest.set(read.session, read);
  }
  return broken;
}

function mustSee(read: ReadEvent, write: WriteEvent): boolean {
  if (write.outcome !== "acknowledged") return false;
  return write.session === read.session ? write.endMs <= read.startMs : read.sticky && write.publishedMs <= read.sessionMs;
}

function groupedByKey(writes: readonly WriteEvent[]): Map<string, WriteEvent[]> {
  const groups = new Map<string, WriteEvent[]>();
  for (const write of writes) groups.set(write.key, [...(groups.get(write.key) ?? []), write]);
  return groups;
}

/** The longest time between two of these moments, counted from `fromMs` to `toMs`. */
export function longestGapMs(moments: readonly number[], fromMs: number, toMs: number): number {
  const within = moments.filter((ms) => ms >= fromMs && ms <= toMs).sort((a, b) => a - b);
  return [...within, toMs].reduce(({ longest, last }, ms) => ({ longest: Math.max(longest, ms - last), last: ms }), {
    longest: 0,
    last: fromMs,
  }).longest;
}

/** The most `others` that fall into one gap between `moments`, from `fromMs` to `toMs`. */
export function mostInOneGap(moments: readonly number[], others: readonly number[], fromMs: number, toMs: number): number {
  const ends = [...moments.filter((ms) => ms >= fromMs && ms <= toMs).sort((a, b) => a - b), toMs];
  return ends.reduce((most, endMs, i) => Math.max(most, others.filter((ms) => ms > (ends[i - 1] ?? fromMs) && ms < endMs).length), 0);
}
