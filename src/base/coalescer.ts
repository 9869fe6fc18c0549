import { abortable, sharedAbortController } from "./signals.ts";

export interface CoalescerOptions {
  /** Work begins when this resolves, and all calls until then share it. Default: the first call does not wait for others. */
  readonly gathered?: (() => Promise<void>) | undefined;
  /** How many runs for one key may overlap. Default 1. */
  readonly maxRunning?: number;
}

interface Batch<T> {
  readonly promise: Promise<T>;
  readonly controller: AbortController;
  readonly start: () => void;
  waiters: number;
}

interface Lane<T> {
  running: number;
  /** The batch that new calls join, because its work has not started. */
  next: Batch<T> | undefined;
}

/**
 * Coalesces calls for one key, but only into work that has not started yet, so every result comes from work that began after the call.
 * Calls that arrive while `maxRunning` runs are under way share the next run. Work is aborted when all its callers have aborted.
 */
export class Coalescer<T> {
  readonly #lanes = new Map<string, Lane<T>>();
  readonly #options: CoalescerOptions;

  constructor(options: CoalescerOptions = {}) {
    this.#options = options;
  }

  async run(key: string, signal: AbortSignal, work: (signal: AbortSignal) => Promise<T>): Promise<T> {
    signal.throwIfAborted();
    const { gathered, maxRunning = 1 } = this.#options;
    const lane = this.#lanes.get(key) ?? { running: 0, next: undefined };
    this.#lanes.set(key, lane);
    const isFirst = lane.next === undefined;
    const batch = lane.next ?? this.#createBatch(key, lane, work);
    lane.next = batch;
    batch.waiters++;
    if (isFirst && lane.running < maxRunning) {
      if (gathered) void gathered().then(batch.start, batch.start);
      else batch.start();
    }
    try {
      return await abortable(batch.promise, signal);
    } finally {
      // Other callers may still join work that has not started.
      if (--batch.waiters === 0 && lane.next !== batch && signal.aborted) batch.controller.abort(signal.reason);
    }
  }

  #createBatch(key: string, lane: Lane<T>, work: (signal: AbortSignal) => Promise<T>): Batch<T> {
    const controller = sharedAbortController();
    let settle: (result: Promise<T>) => void = () => {};
    const promise = new Promise<T>((resolve) => {
      settle = resolve;
    });
    const run = async () => {
      if (batch.waiters === 0) controller.abort();
      controller.signal.throwIfAborted();
      return await work(controller.signal);
    };
    const onEnd = () => {
      lane.running--;
      lane.next?.start();
      if (lane.running === 0) this.#lanes.delete(key);
    };
    const start = () => {
      if (lane.next !== batch) return;
      lane.next = undefined;
      lane.running++;
      settle(run());
    };
    promise.then(onEnd, onEnd);
    const batch: Batch<T> = { promise, controller, start, waiters: 0 };
    return batch;
  }
}
