import type { Clock, Random } from "../../../src/base/index.ts";
import { sleepOnTimer } from "../base/sleep-on-timer.ts";

/** The faults of a process's clocks. {@link soundTime} has none. */
export interface TimeFaults {
  /** Milliseconds that the wall clock is ahead. */
  readonly wallOffsetMs: number;
  /** Milliseconds that the monotonic clock advances in one true millisecond. */
  readonly rate: number;
  /** Each timer fires up to this many milliseconds late. */
  readonly maxLateMs: number;
}

/** Clocks without faults. */
export const soundTime: TimeFaults = { wallOffsetMs: 0, rate: 1, maxLateMs: 0 };

/**
 * The time of one process. A paused process runs nothing. When it resumes, its due timers fire first and the data that
 * has arrived follows, as in an event loop.
 */
export class SimProcess implements Clock {
  readonly #clock: Clock;
  readonly #random: Random;
  #faults = soundTime;
  /** The monotonic clock read `#baseMs` when the true one read `#baseTrueMs`. */
  #baseMs = 0;
  #baseTrueMs = 0;
  #waiting: { fn: () => void; isTimer: boolean }[] | undefined;
  #timers = 0;
  #isSuspended = false;

  constructor(clock: Clock, random: Random) {
    this.#clock = clock;
    this.#random = random;
  }

  get paused(): boolean {
    return this.#waiting !== undefined;
  }

  /** The number of running timers and sleeps. */
  get timers(): number {
    return this.#timers;
  }

  now(): number {
    return this.#clock.now() + this.#faults.wallOffsetMs;
  }

  monotonic(): number {
    return this.#baseMs + (this.#clock.monotonic() - this.#baseTrueMs) * this.#faults.rate;
  }

  timer(ms: number, fn: () => void): Disposable {
    this.#timers++;
    const timer = new ProcessTimer(this, fn);
    timer.start(this.#clock, this.#trueMs(ms));
    return timer;
  }

  sleep(ms: number, signal: AbortSignal): Promise<void> {
    return sleepOnTimer(this, ms, signal);
  }

  /** Changes the clock faults. Running timers keep their end. */
  setFaults(faults: Partial<TimeFaults>): void {
    this.#baseMs = this.monotonic();
    this.#baseTrueMs = this.#clock.monotonic();
    this.#faults = { ...this.#faults, ...faults };
  }

  pause(): void {
    this.#waiting ??= [];
  }

  /** Resumes the process. If `withInput` is false, discards the data that has arrived. */
  resume(withInput = true): void {
    if (this.#isSuspended) return;
    const waiting = this.#waiting ?? [];
    this.#waiting = undefined;
    for (const { fn, isTimer } of waiting) if (isTimer) fn();
    if (withInput) for (const { fn, isTimer } of waiting) if (!isTimer) fn();
  }

  /** Suspends the machine until the result is called. Its monotonic clock stands still meanwhile, and with `stopsWallClock` the other one too. */
  suspend(stopsWallClock: boolean): () => void {
    const [monotonicMs, wallMs] = [this.monotonic(), this.now()];
    this.pause();
    this.#isSuspended = true;
    return () => {
      if (stopsWallClock) this.setFaults({ wallOffsetMs: wallMs - this.#clock.now() });
      this.#baseMs = monotonicMs;
      this.#baseTrueMs = this.#clock.monotonic();
      this.#isSuspended = false;
      this.resume();
    };
  }

  /** Calls `fn` when the process runs, at once if it is not paused. */
  whenRunning(fn: () => void, isTimer = false): void {
    if (this.#waiting) this.#waiting.push({ fn, isTimer });
    else fn();
  }

  /** Counts a timer that has fired or was disposed. */
  ended(): void {
    this.#timers--;
  }

  #trueMs(ms: number): number {
    const { rate, maxLateMs } = this.#faults;
    // A shorter delay would be lost to rounding, and code that waits for the rest of a period would loop.
    return (ms > 0 ? Math.max(ms / rate, 1e-3) : 0) + (maxLateMs > 0 ? this.#random.float() * maxLateMs : 0);
  }
}

class ProcessTimer implements Disposable {
  readonly #process: SimProcess;
  #fn: (() => void) | undefined;
  #timer: Disposable | undefined;

  constructor(process: SimProcess, fn: () => void) {
    this.#process = process;
    this.#fn = fn;
  }

  start(clock: Clock, ms: number): void {
    this.#timer = clock.timer(ms, () => {
      if (this.#process.paused) this.#process.whenRunning(() => this.#fire(), true);
      else this.#fire();
    });
  }

  #fire(): void {
    const fn = this.#fn;
    if (!fn) return;
    this.#fn = undefined;
    this.#process.ended();
    fn();
  }

  [Symbol.dispose](): void {
    if (!this.#fn) return;
    this.#fn = undefined;
    this.#process.ended();
    this.#timer?.[Symbol.dispose]();
  }
}
