import { backoffMs, CodedError, type Random, withJitter } from "../../base/index.ts";

/** When failed requests are retried. */
export interface RetryOptions {
  /** Maximum attempts of a retryable request; a create-only write is retried only if it was not sent. Default 4. */
  readonly maxAttempts: number;
  /** Initial backoff between attempts, in milliseconds; it doubles, with jitter. Default 100. */
  readonly retryDelayMs: number;
  /**
   * How long a request is retried while the store throttles it (429, 503), in milliseconds. Default 30,000: S3 throttles while it scales a
   * busy prefix, which takes far longer than a few attempts, and many proxies close a request that is idle for 60 s.
   */
  readonly slowDownTimeoutMs: number;
  /** Initial backoff after throttling, in milliseconds; it doubles up to ten times that, with jitter. Default 500. */
  readonly slowDownDelayMs: number;
}

/** The backoff state of one request. */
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

  /** When the store first throttled this request. */
  get slowedSinceMs(): number | undefined {
    return this.#slowedSinceMs;
  }

  /** The delay before the next retry; undefined if the request has failed permanently. */
  backoffAfter(error: unknown, nowMs: number): number | undefined {
    if (!CodedError.is(error, "store_unavailable") || error.fields["transient"] !== true) return undefined;
    const { maxAttempts, retryDelayMs, slowDownTimeoutMs, slowDownDelayMs } = this.#options;
    if (error.fields["overloaded"] !== true) {
      this.#failures++;
      return this.#failures < maxAttempts ? this.#jitter(backoffMs(this.#failures, retryDelayMs)) : undefined;
    }
    this.#slowedSinceMs ??= nowMs;
    const retryAfterMs = Number(error.fields["pauseMs"] ?? 0);
    const pauseMs = retryAfterMs + this.#jitter(backoffMs(++this.#slowDowns, slowDownDelayMs, 10 * slowDownDelayMs));
    return nowMs + pauseMs - this.#slowedSinceMs <= slowDownTimeoutMs ? pauseMs : undefined;
  }

  #jitter(ms: number): number {
    return withJitter(ms, "centered", this.#random);
  }
}
