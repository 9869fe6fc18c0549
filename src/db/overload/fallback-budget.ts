import type { OverloadOptions } from "./overload-options.ts";
import { RateWindow } from "./rate-window.ts";

const stepMs = 1000;
const least = 0.1;
const growth = 0.1;

/** A factor that halves in each second with strain and grows by a tenth in each second without. */
export class AdaptiveShare {
  #factor = 1;
  #strained = false;
  #stepMs: number | undefined;

  /** Above 0, at most 1. */
  get factor(): number {
    return this.#factor;
  }

  /** Records one observation. `nowMs` is a time of the monotonic clock. */
  note(strained: boolean, nowMs: number): void {
    this.#stepMs ??= nowMs;
    const steps = Math.floor((nowMs - this.#stepMs) / stepMs);
    if (steps > 0) {
      const grown = (this.#strained ? steps - 1 : steps) * growth;
      this.#factor = Math.min(1, Math.max(least, this.#strained ? this.#factor / 2 : this.#factor) + grown);
      this.#strained = false;
      this.#stepMs += steps * stepMs;
    }
    this.#strained ||= strained;
  }
}

/**
 * Limits the reads that fall back to the primary: a token bucket that fills at a share of the rate of all reads. All
 * times are milliseconds of a monotonic clock.
 */
export class FallbackBudget {
  readonly #options: OverloadOptions;
  readonly #reads = new RateWindow();
  readonly #share = new AdaptiveShare();
  #tokens: number;
  #filledMs: number;

  constructor(options: OverloadOptions, nowMs: number) {
    this.#options = options;
    this.#tokens = options.fallbackBurst / this.#sharers;
    this.#filledMs = nowMs;
  }

  /** Counts a read, wherever it runs. */
  noteRead(nowMs: number): void {
    this.#reads.add(nowMs);
  }

  /** Records the primary's state. `strained`: it has no free connection, or fails. */
  notePrimary(strained: boolean, nowMs: number): void {
    if (this.#options.adaptive) this.#share.note(strained, nowMs);
  }

  /** Current limit of fall-back reads per second. */
  perSecond(nowMs: number): number {
    return this.#perSecond(nowMs, this.#sharers);
  }

  /** Takes the token for one read. Returns false if the bucket is empty. */
  take(nowMs: number): boolean {
    this.#fill(nowMs);
    if (this.#tokens < 1) return false;
    this.#tokens--;
    return true;
  }

  /** Time until the bucket holds the tokens for `reads` reads. */
  waitMs(nowMs: number, reads = 1): number {
    const perSecond = this.#fill(nowMs);
    const missing = reads - this.#tokens;
    if (missing <= 0) return 0;
    return perSecond > 0 ? Math.ceil((missing * 1000) / perSecond) : Number.POSITIVE_INFINITY;
  }

  /** Number of processes that share the budget, at least 1. */
  get #sharers(): number {
    return Math.max(1, Math.floor(this.#options.sharedBy()) || 1);
  }

  #perSecond(nowMs: number, sharers: number): number {
    const { fallbackShare, fallbackMinPerSecond, fallbackMaxPerSecond } = this.#options;
    const share = fallbackShare >= 1 ? Number.POSITIVE_INFINITY : fallbackShare * this.#reads.perSecond(nowMs);
    return Math.min(fallbackMaxPerSecond / sharers, Math.max(fallbackMinPerSecond / sharers, share)) * this.#share.factor;
  }

  /** Fills the bucket. Returns the current limit of fall-back reads per second. */
  #fill(nowMs: number): number {
    const sharers = this.#sharers;
    const perSecond = this.#perSecond(nowMs, sharers);
    const capacity = Math.max(1, this.#options.fallbackBurst / sharers, perSecond);
    const passedMs = Math.max(0, nowMs - this.#filledMs);
    // Zero times infinity is not a number.
    const gained = passedMs === 0 && Number.isFinite(perSecond) ? 0 : (perSecond * Math.max(1, passedMs)) / 1000;
    this.#tokens = Math.min(capacity, this.#tokens + gained);
    this.#filledMs = nowMs;
    return perSecond;
  }
}
