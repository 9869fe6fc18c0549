import type { Clock } from "./clock.ts";
import type { Random } from "./random.ts";

/** The delay after `failures` consecutive failures: `firstMs` after the first, then doubling up to `maxMs`. */
export function backoffMs(failures: number, firstMs: number, maxMs = Number.POSITIVE_INFINITY): number {
  // Without a bound on the exponent, a `firstMs` of 0 would end as NaN.
  return Math.min(maxMs, firstMs * 2 ** Math.min(failures - 1, 64));
}

/** The range of the factor by which each kind of jitter multiplies a delay. */
const jitterRanges = { full: [0, 1], equal: [0.5, 1], centered: [0.5, 1.5] } as const;

/** Randomizes a delay, so that callers that failed together do not retry together. */
export function withJitter(ms: number, kind: keyof typeof jitterRanges, random: Random): number {
  const [from, to] = jitterRanges[kind];
  return ms * (from + random.float() * (to - from));
}

export interface BackoffOptions {
  readonly firstMs: number;
  readonly maxMs: number;
  /** Default: `equal`. */
  readonly jitter?: keyof typeof jitterRanges;
}

/** Waits between the attempts of a retry loop. */
export class Backoff {
  readonly #options: BackoffOptions;
  readonly #deps: { readonly clock: Clock; readonly random: Random };
  #failures = 0;

  constructor(options: BackoffOptions, deps: { readonly clock: Clock; readonly random: Random }) {
    this.#options = options;
    this.#deps = deps;
  }

  reset(): void {
    this.#failures = 0;
  }

  async wait(signal: AbortSignal): Promise<void> {
    const { firstMs, maxMs, jitter = "equal" } = this.#options;
    await this.#deps.clock.sleep(withJitter(backoffMs(++this.#failures, firstMs, maxMs), jitter, this.#deps.random), signal);
  }
}
