import { setMaxListeners } from "node:events";
import type { Requester } from "./requester.ts";

/**
 * A controller whose signal any number of waits may share. Each wait removes its listener when it ends, so Node's
 * warning of a leak above ten listeners would be wrong. The signal has the requester of `parent`, but does not abort with it.
 */
export function sharedAbortController(parent?: AbortSignal): AbortController {
  return new SharedAbortController(requesterOf(parent));
}

/** One property holds all state, because adding a property to a signal is slow. */
const shared = Symbol("shared");

interface SharedSignal extends AbortSignal {
  [shared]?: {
    /** The controller calls these itself, because the platform is slow to add and remove listeners. */
    callbacks: Set<() => void> | undefined;
    requester: Requester | undefined;
  };
}

class SharedAbortController extends AbortController {
  constructor(requester: Requester | undefined) {
    super();
    const signal: SharedSignal = this.signal;
    setMaxListeners(0, signal);
    signal[shared] = { callbacks: undefined, requester };
  }

  override abort(reason?: unknown): void {
    const signal: SharedSignal = this.signal;
    const state = signal[shared];
    if (signal.aborted || !state) return;
    super.abort(reason);
    for (const fn of state.callbacks ?? []) fn();
    state.callbacks = undefined;
  }
}

/** Calls `fn` once when the signal aborts. Does nothing if the signal is already aborted. {@link offAbort} removes `fn`. */
export function onAbort(signal: SharedSignal, fn: () => void): void {
  const state = signal[shared];
  if (!state) signal.addEventListener("abort", fn, { once: true });
  else if (!signal.aborted) {
    state.callbacks ??= new Set();
    state.callbacks.add(fn);
  }
}

/** Removes a callback that {@link onAbort} added. */
export function offAbort(signal: SharedSignal, fn: () => void): void {
  const state = signal[shared];
  if (state) state.callbacks?.delete(fn);
  else signal.removeEventListener("abort", fn);
}

/**
 * Attributes all work under a request's own signal, and under the signals derived from it, to `requester`. The signal must come from
 * {@link sharedAbortController}; any other stays without one.
 */
export function attribute(signal: SharedSignal, requester: Requester | undefined): void {
  const state = signal[shared];
  if (state) state.requester = requester;
}

/** Undefined for the node's own work, and for batches of several requests. */
export function requesterOf(signal: SharedSignal | undefined): Requester | undefined {
  return signal?.[shared]?.requester;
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
