import { backoffMs, type Random, withJitter } from "../../base/index.ts";

/** How often a source is asked. */
export interface PaceOptions {
  /**
   * Wait after a valid answer, or the answer's TTL if that is longer. A random part of at most a sixth, and at most 10
   * s, is added. Default 60000 ms.
   */
  readonly intervalMs: number;
  /** Upper limit of the random wait after a failure. It doubles with each failure in a row. Default 500 ms. */
  readonly retryMs: number;
  /** The limit stops growing at this value. Default 60000 ms. */
  readonly maxRetryMs: number;
}

export const defaultPaceOptions: PaceOptions = { intervalMs: 60_000, retryMs: 500, maxRetryMs: 60_000 };

/** Minimum time between the starts of two lookups. */
export const minGapMs = 1000;

const maxJitterMs = 10_000;
// Without this limit a TTL of years would stop discovery.
const maxTtlMs = 24 * 3_600_000;

/** The wait after a valid answer whose TTL is `ttlMs`. */
export function waitAfterAnswerMs(ttlMs: number, { intervalMs }: PaceOptions, random: Random): number {
  const jitterMs = Math.min(maxJitterMs, intervalMs / 6);
  return Math.max(intervalMs, Math.min(ttlMs, maxTtlMs)) + random.float() * jitterMs;
}

/** The wait after `failures` failures in a row. */
export function waitAfterFailureMs(
  failures: number,
  { retryMs, maxRetryMs }: Pick<PaceOptions, "retryMs" | "maxRetryMs">,
  random: Random,
): number {
  return withJitter(backoffMs(failures, retryMs, maxRetryMs), "full", random);
}
