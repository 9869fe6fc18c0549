import { setMaxListeners } from "node:events";
import { attribute, requesterOf } from "./requester.ts";

/**
 * A controller whose signal any number of waits may share. Each wait removes its listener when it ends, so Node's
 * warning of a leak above ten listeners would be wrong. The signal has the requester of `parent`, but does not abort with it.
 */
export function sharedAbortController(parent?: AbortSignal): AbortController {
  const controller = new SharedAbortController();
  attribute(controller.signal, requesterOf(parent));
  return controller;
}

/**
 * Holds the callbacks of a shared signal. Its controller calls them itself, because the platform is slow to add and
 * remove listeners.
 */
const callbacks = Symbol("calls");

interface SharedSignal extends AbortSignal {
  [callbacks]?: Set<() => void> | undefined;
}

class SharedAbortController extends AbortController {
  constructor() {
    super();
    const signal: SharedSignal = this.signal;
    setMaxListeners(0, signal);
    signal[callbacks] = undefined;
  }

  override abort(reason?: unknown): void {
    const signal: SharedSignal = this.signal;
    if (signal.aborted) return;
    super.abort(reason);
    for (const fn of signal[callbacks] ?? []) fn();
    signal[callbacks] = undefined;
  }
}

/** Calls `fn` once when the signal aborts. Does nothing if the signal is already aborted. {@link offAbort} removes `fn`. */
export function onAbort(signal: SharedSignal, fn: () => void): void {
  if (!(callbacks in signal)) signal.addEventListener("abort", fn, { once: true });
  else if (!signal.aborted) {
    signal[callbacks] ??= new Set();
    signal[callbacks].add(fn);
  }
}

/** Removes a callback that {@link onAbort} added. */
export function offAbort(signal: SharedSignal, fn: () => void): void {
  if (callbacks in signal) signal[callbacks]?.delete(fn);
  else signal.removeEventListener("abort", fn);
}

export const neverAborted: AbortSignal = sharedAbortController().signal;

/** Resolves with `promise`, or rejects with the signal's reason as soon as the signal aborts. The underlying work is not cancelled. */
export function abortable<T>(promise: Promise<T>, signal: AbortSignal): Promise<T> {
  if (signal.aborted) {
    promise.catch(() => {});
    return Promise.reject(signal.reason);
  }
  return new Promise((resolve, reject) => {
    const giveUp = () => reject(signal.reason);
    onAbort(signal, giveUp);
    promise.then(
      (value) => {
        offAbort(signal, giveUp);
        resolve(value);
      },
      (error: unknown) => {
        offAbort(signal, giveUp);
        reject(error);
      },
    );
  });
}

/**
 * Returns a signal that aborts when any of `signals` does. Dispose it when the work ends; that removes its listeners.
 */
export function linkSignals(...signals: AbortSignal[]): { signal: AbortSignal } & Disposable {
  const controller = sharedAbortController(signals.find(requesterOf));
  const abort = () => controller.abort(signals.find(({ aborted }) => aborted)?.reason);
  if (signals.some(({ aborted }) => aborted)) abort();
  else for (const signal of signals) onAbort(signal, abort);
  return {
    signal: controller.signal,
    [Symbol.dispose]: () => {
      for (const signal of signals) offAbort(signal, abort);
    },
  };
}
