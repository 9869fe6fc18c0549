import { promiseHooks } from "node:v8";
import type { Clock } from "../../../src/base/index.ts";
import { settle } from "./settle.ts";
import { sleepOnTimer } from "./sleep-on-timer.ts";

export interface SimClockOptions {
  /**
   * When promises run between two timers. "always" (default): after each timer, in a turn of the event loop.
   * "promises": only after timers that touched a promise. This is much faster if most timers do not, but it misses code
   * that waits for the platform in another way.
   */
  readonly settle?: "always" | "promises";
}

/** A callback that is due at a set time. */
export class SimTimer implements Disposable {
  readonly dueMs: number;
  readonly id: number;
  readonly #clock: SimClock;
  #fn: (() => void) | undefined;

  constructor(clock: SimClock, dueMs: number, id: number, fn: () => void) {
    this.#clock = clock;
    this.dueMs = dueMs;
    this.id = id;
    this.#fn = fn;
  }

  get active(): boolean {
    return this.#fn !== undefined;
  }

  fire(): void {
    const fn = this.#fn;
    this.#fn = undefined;
    fn?.();
  }

  [Symbol.dispose](): void {
    if (!this.#fn) return;
    this.#fn = undefined;
    this.#clock.noteDisposed();
  }
}

/** The most disposed timers that the heap keeps before it is cleaned. */
const minDisposed = 1024;

/** Virtual time. It stands still until {@link SimClock.advance}. In equal runs, equal timers fire in equal order. */
export class SimClock implements Clock {
  readonly #settlesAlways: boolean;
  #nowMs = 0;
  #nextId = 0;
  #disposed = 0;
  #heap: SimTimer[] = [];

  constructor(options: SimClockOptions = {}) {
    this.#settlesAlways = options.settle !== "promises";
  }

  now(): number {
    return 1_700_000_000_000 + this.#nowMs;
  }

  monotonic(): number {
    return this.#nowMs;
  }

  /** The number of timers that have neither fired nor been disposed. */
  get pending(): number {
    return this.#heap.length - this.#disposed;
  }

  /** When the next timer is due. It may be one that was disposed. */
  get nextDueMs(): number | undefined {
    return this.#heap[0]?.dueMs;
  }

  timer(ms: number, fn: () => void): SimTimer {
    const timer = new SimTimer(this, this.#nowMs + Math.max(ms, 0), this.#nextId++, fn);
    this.#push(timer);
    return timer;
  }

  sleep(ms: number, signal: AbortSignal): Promise<void> {
    return sleepOnTimer(this, ms, signal);
  }

  /**
   * Advances by `ms`. Fires each timer at its time, and lets all promises settle in between. `afterStep` runs after
   * each timer.
   */
  async advance(ms: number, afterStep: () => void = () => {}): Promise<void> {
    const endMs = this.#nowMs + ms;
    using activity = this.#settlesAlways ? undefined : new PromiseActivity();
    await settle();
    if (activity) activity.seen = false;
    for (let next = this.#heap[0]; next && next.dueMs <= endMs; next = this.#heap[0]) {
      this.#pop();
      if (!next.active) {
        this.#disposed--;
        continue;
      }
      if (next.dueMs > this.#nowMs) this.#nowMs = next.dueMs;
      next.fire();
      if (!activity) await settle();
      else if (activity.seen) {
        await settle();
        activity.seen = false;
      }
      afterStep();
    }
    this.#nowMs = endMs;
  }

  /** Advances until `promise` settles, by at most `limitMs`. */
  async until<T>(promise: Promise<T>, limitMs = 600_000): Promise<T> {
    let settled = false;
    const done = () => {
      settled = true;
    };
    promise.then(done, done);
    const endMs = this.#nowMs + limitMs;
    await settle();
    while (!settled) {
      const next = this.#heap[0];
      if (!next || next.dueMs > endMs) throw new Error(`still waiting after ${limitMs} virtual milliseconds`);
      await this.advance(next.dueMs - this.#nowMs);
    }
    return promise;
  }

  /** Counts a disposed timer that is still in the heap. */
  noteDisposed(): void {
    this.#disposed++;
    if (this.#disposed < minDisposed || this.#disposed * 2 < this.#heap.length) return;
    // The order is total, so the rebuilt heap fires timers in the same order as the old one.
    const active = this.#heap.filter((timer) => timer.active).sort((a, b) => (isBefore(a, b) ? -1 : 1));
    this.#heap = active;
    this.#disposed = 0;
  }

  #push(timer: SimTimer): void {
    const heap = this.#heap;
    let at = heap.push(timer) - 1;
    while (at > 0) {
      const parent = (at - 1) >> 1;
      if (!isBefore(timer, heap[parent] as SimTimer)) break;
      heap[at] = heap[parent] as SimTimer;
      at = parent;
    }
    heap[at] = timer;
  }

  #pop(): void {
    const heap = this.#heap;
    const last = heap.pop();
    const { length } = heap;
    if (!last || length === 0) return;
    let at = 0;
    for (let child = 1; child < length; child = 2 * at + 1) {
      const right = child + 1;
      if (right < length && isBefore(heap[right] as SimTimer, heap[child] as SimTimer)) child = right;
      if (!isBefore(heap[child] as SimTimer, last)) break;
      heap[at] = heap[child] as SimTimer;
      at = child;
    }
    heap[at] = last;
  }
}

function isBefore(a: SimTimer, b: SimTimer): boolean {
  return a.dueMs < b.dueMs || (a.dueMs === b.dueMs && a.id < b.id);
}

/** Detects whether a promise was created or settled. Only then can promise reactions be waiting. */
class PromiseActivity implements Disposable {
  seen = false;
  readonly #stop: () => void;

  constructor() {
    const note = () => {
      this.seen = true;
    };
    this.#stop = promiseHooks.createHook({ init: note, settled: note }) as unknown as () => void;
  }

  [Symbol.dispose](): void {
    this.#stop();
  }
}
