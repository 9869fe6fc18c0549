import { CodedError } from "./errors.ts";
import { offAbort, onAbort, sharedAbortController } from "./signals.ts";

/** Injectable time source. Only this file may use the platform's timers and clocks. */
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

/** The maximum delay of the platform's timers, 24.8 days. They treat a longer one as 1 ms. */
const maxDelayMs = 2 ** 31 - 1;

/** Caps a delay for a library that starts its own timer. A {@link Clock} accepts any delay. */
export function platformDelay(ms: number): number {
  return Math.min(ms, maxDelayMs);
}

/** Calls `fn` after `ms`, chaining platform timers if the delay exceeds their maximum. */
function startTimer(ms: number, fn: () => void, keepsProcessAlive: boolean): Disposable {
  let handle: NodeJS.Timeout;
  const wait = (remainingMs: number) => {
    handle = remainingMs > maxDelayMs ? setTimeout(wait, maxDelayMs, remainingMs - maxDelayMs) : setTimeout(fn, remainingMs);
    if (!keepsProcessAlive) handle.unref();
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
      offAbort(signal, giveUp);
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

/** Resolves after the poll phase of the current event loop iteration, when all its input has been handled. */
export function afterPollPhase(): Promise<void> {
  return new Promise((resolve) => void setImmediate(resolve));
}

/** The same clock for background work: its sleeps do not keep the process alive. */
export function backgroundClock(clock: Clock): Clock {
  return {
    now: () => clock.now(),
    monotonic: () => clock.monotonic(),
    timer: (ms, fn) => clock.timer(ms, fn),
    sleep: (ms, signal) => sleepOn((fn) => clock.timer(ms, fn), signal),
  };
}

/** Keeps the process alive between `ref` and `unref`, for work whose sockets and timers do not. */
export class ProcessKeepAlive implements Disposable {
  readonly #timer = setInterval(() => {}, maxDelayMs).unref();

  ref(): void {
    this.#timer.ref();
  }

  unref(): void {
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

/** Starts a deadline that expires in `ms` milliseconds, or when `parent` aborts. */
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
      if (parent) offAbort(parent, onParent);
    },
  };
}
