import { backoffMs, CodedError, type Random, withJitter } from "../../base/index.ts";

/** When requests that failed are sent again. */
export interface RetryOptions {
  /** Attempts of a request that may be repeated; create-only writes are never. Default 4. */
  readonly maxAttempts: number;
  /** First pause between attempts, in milliseconds; it doubles, with jitter. Default 100. */
  readonly retryDelayMs: number;
  /**
   * How long a request is repeated while the store answers that it is overloaded (429, 503), in milliseconds. Default 30,000: S3 answers
   * so while it makes room for a busy prefix, which takes far longer than a few attempts, and many proxies cut off a request that is
   * silent for 60 s.
   */
  readonly slowDownTimeoutMs: number;
  /** First pause after such an answer, in milliseconds; it doubles up to ten times that, with jitter. Default 500. */
  readonly slowDownDelayMs: number;
}

/** The pauses of one request. */
export class RetryPlan {
  readonly #options: RetryOptions;
  readonly #random: Random;
  #failures = 0;
  #slowDowns = 0;
  #slowedSinceMs: number | undefined;

  constructor(options: RetryOptions, random: Random) {
    this.#options = options;
    this.#random = random;
  }

  /** When the store first answered this request that it is overloaded. */
  get slowedSinceMs(): number | undefined {
    return this.#slowedSinceMs;
  }

  /** How long to wait before the request is sent again; undefined if it has failed for good. */
  pauseAfter(error: unknown, nowMs: number): number | undefined {
    if (!CodedError.is(error, "store_unavailable") || error.fields["transient"] !== true) return undefined;
    const { maxAttempts, retryDelayMs, slowDownTimeoutMs, slowDownDelayMs } = this.#options;
    if (error.fields["overloaded"] !== true) {
      this.#failures++;
      return this.#failures < maxAttempts ? this.#jitter(backoffMs(this.#failures, retryDelayMs)) : undefined;
    }
    this.#slowedSinceMs ??= nowMs;
    const askedMs = Number(error.fields["pauseMs"] ?? 0);
    const pauseMs = askedMs + this.#jitter(backoffMs(++this.#slowDowns, slowDownDelayMs, 10 * slowDownDelayMs));
    return nowMs + pauseMs - this.#slowedSinceMs <= slowDownTimeoutMs ? pauseMs : undefined;
  }

  #jitter(ms: number): number {
    return withJitter(ms, "centered", this.#random);
  }
}
