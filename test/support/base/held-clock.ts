import { type Clock, systemClock } from "../../../src/base/index.ts";
import { sleepOnTimer } from "./sleep-on-timer.ts";

interface DueTimer {
  readonly ms: number;
  readonly fn: () => void;
}

/**
 * Real time with timers that a test can hold back. An operation that returns while they are held has not waited for one, however slow
 * the machine is.
 */
export class HeldClock implements Clock {
  readonly #due = new Set<DueTimer>();
  #isHeld: (ms: number) => boolean = () => false;

  /** The durations of the timers that are due and held. */
  get held(): number[] {
    return [...this.#due].map(({ ms }) => ms);
  }

  /** Holds all timers, or those with certain durations. This includes timers that are set already, but none without a delay. */
  hold(isHeld: (ms: number) => boolean = () => true): void {
    this.#isHeld = isHeld;
  }

  /** Fires the held timers, and holds no more. */
  release(): void {
    this.#isHeld = () => false;
    for (const timer of this.#due) {
      this.#due.delete(timer);
      timer.fn();
    }
  }

  now(): number {
    return systemClock.now();
  }

  monotonic(): number {
    return systemClock.monotonic();
  }

  timer(ms: number, fn: () => void): Disposable {
    const due = { ms, fn };
    const real = systemClock.timer(ms, () => (ms > 0 && this.#isHeld(ms) ? this.#due.add(due) : fn()));
    return {
      [Symbol.dispose]: () => {
        real[Symbol.dispose]();
        this.#due.delete(due);
      },
    };
  }

  sleep(ms: number, signal: AbortSignal): Promise<void> {
    return sleepOnTimer(this, ms, signal);
  }
}
