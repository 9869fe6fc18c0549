import { CodedError } from "./errors.ts";
import { forgetAbort, onAbort, sharedAbortController } from "./signals.ts";

/** Time as an argument. Only this file may touch the platform's timers and clocks. */
export interface Clock {
  /** Milliseconds since 1970. The value may jump, so use it for records and tokens, never to measure. */
  now(): number;
  /** Milliseconds from an arbitrary start. The value never goes back. */
  monotonic(): number;
  /** Resolves after `ms`. Rejects with the signal's reason as soon as the signal is aborted. */
  sleep(ms: number, signal: AbortSignal): Promise<void>;
  /** Calls `fn` once after `ms`, unless disposed before. The timer does not keep the process alive. */
  timer(ms: number, fn: () => void): Disposable;
}

/** The longest delay of the platform's timers, 24.8 days. They take a longer one for 1 ms. */
const longestMs = 2 ** 31 - 1;

/** Caps a delay for a library that starts a timer of its own. A {@link Clock} takes any delay. */
export function platformDelay(ms: number): number {
  return Math.min(ms, longestMs);
}

/** Calls `fn` after `ms`, with one platform timer after another if one cannot wait that long. */
function startTimer(ms: number, fn: () => void, holdsProcess: boolean): Disposable {
  let handle: NodeJS.Timeout;
  const wait = (leftMs: number) => {
    handle = leftMs > longestMs ? setTimeout(wait, longestMs, leftMs - longestMs) : setTimeout(fn, leftMs);
    if (!holdsProcess) handle.unref();
  };
  wait(ms);
  return { [Symbol.dispose]: () => clearTimeout(handle) };
}

/** Waits for a timer that `start` starts, or until `signal` aborts. */
function sleepOn(start: (fn: () => void) => Disposable, signal: AbortSignal): Promise<void> {
  return new Promise((resolve, reject) => {
    if (signal.aborted) return reject(signal.reason);
    const giveUp = () => {
      timer[Symbol.dispose]();
      reject(signal.reason);
    };
    const timer = start(() => {
      forgetAbort(signal, giveUp);
      resolve();
    });
    onAbort(signal, giveUp);
  });
}

export const systemClock: Clock = {
  now: () => Date.now(),
  monotonic: () => performance.now(),
  sleep: (ms, signal) => sleepOn((fn) => startTimer(ms, fn, true), signal),
  timer: (ms, fn) => startTimer(ms, fn, false),
};

/** Resolves once the event loop has handled all input that it reads in its current turn. */
export function endOfTurn(): Promise<void> {
  return new Promise((resolve) => void setImmediate(resolve));
}

/** The same clock for work in the background: its waits do not keep the process alive. */
export function backgroundClock(clock: Clock): Clock {
  return {
    now: () => clock.now(),
    monotonic: () => clock.monotonic(),
    timer: (ms, fn) => clock.timer(ms, fn),
    sleep: (ms, signal) => sleepOn((fn) => clock.timer(ms, fn), signal),
  };
}

/** Keeps the process alive from `take` until `drop`, for work whose sockets and timers do not. */
export class ProcessHold implements Disposable {
  readonly #timer = setInterval(() => {}, longestMs).unref();

  take(): void {
    this.#timer.ref();
  }

  drop(): void {
    this.#timer.unref();
  }

  [Symbol.dispose](): void {
    clearInterval(this.#timer);
  }
}

/**
 * A signal that aborts with `deadline_exceeded` after a set time, or when its parent aborts. Dispose it when the work
 * ends.
 */
export interface Deadline extends Disposable {
  readonly signal: AbortSignal;
}

/** Starts a deadline that passes in `ms` milliseconds, or when `parent` aborts. */
export function startDeadline(clock: Clock, ms: number, parent?: AbortSignal): Deadline {
  const controller = sharedAbortController(parent);
  const onParent = () => controller.abort(parent?.reason);
  const timer = clock.timer(ms, () => controller.abort(new CodedError("deadline_exceeded", "deadline passed", { afterMs: ms })));
  if (parent?.aborted) onParent();
  else if (parent) onAbort(parent, onParent);
  return {
    signal: controller.signal,
    [Symbol.dispose]: () => {
      timer[Symbol.dispose]();
      if (parent) forgetAbort(parent, onParent);
    },
  };
}
