import { backoffMs, type Random, withJitter } from "../../base/index.ts";
import type { StoredVersion } from "../../repository/index.ts";

const minuteMs = 60_000;
/** With this many packs, clones get slow, so other nodes do not wait long for the first owner. */
const urgentPacks = 32;
/** The assumed minimum repack speed. */
const bytesPerMs = 4000;

/**
 * How long a node waits before it compacts a repository. `rank` is its rank among the owners, undefined for a non-owner. The first owner
 * does not wait. The others wait longer than it would take, so that the work is seldom done twice.
 */
export function delayMs(rank: number | undefined, { packs }: StoredVersion, repacks: boolean, random: Random): number {
  const cappedRank = Math.min(rank ?? 5, 5);
  const sizeBytes = packs.reduce((sum, pack) => sum + pack.sizeBytes, 0);
  const stepMs = repacks ? minuteMs / 2 + sizeBytes / bytesPerMs : packs.length < urgentPacks ? 5000 : 500;
  return cappedRank * stepMs * (1 + random.float() / 2);
}

/** The backoff after a number of consecutive failures: from 10 s up to an hour. */
export function retryDelayMs(failures: number, random: Random): number {
  return withJitter(backoffMs(failures, 10_000, 60 * minuteMs), "equal", random);
}
