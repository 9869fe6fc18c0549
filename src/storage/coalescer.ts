import { abortable, sharedAbortController } from "../base/index.ts";

interface Batch<T> {
  readonly promise: Promise<T>;
  readonly controller: AbortController;
  waiters: number;
  started: boolean;
}

interface Lane<T> {
  readonly running: { readonly promise: Promise<unknown> };
  next: Batch<T> | undefined;
}

/**
 * Coalesces calls for one key, but only into work that has not started yet. All calls that arrive during a run share the next run, so every
 * result comes from work that began after the call. Work is aborted when all its callers have aborted.
 */
export class Coalescer<T> {
  readonly #lanes = new Map<string, Lane<T>>();
  readonly #gathered: (() => Promise<void>) | undefined;

  /** Work begins when `gathered` resolves, and all calls until then share it. Without it, the first call does not wait for others. */
  constructor(gathered?: () => Promise<void>) {
    this.#gathered = gathered;
  }

  run(key: string, signal: AbortSignal, work: (signal: AbortSignal) => Promise<T>): Promise<T> {
    if (signal.aborted) return Promise.reject(signal.reason);
    const lane = this.#lanes.get(key) ?? this.#gather(key);
    if (!lane) return this.#wait(this.#start(key, work), signal);
    lane.next ??= this.#queue(key, lane.running, work);
    return this.#wait(lane.next, signal);
  }

  #gather(key: string): Lane<T> | undefined {
    if (!this.#gathered) return undefined;
    const lane = { running: { promise: this.#gathered() }, next: undefined };
    this.#lanes.set(key, lane);
    return lane;
  }

  #start(key: string, work: (signal: AbortSignal) => Promise<T>): Batch<T> {
    const controller = sharedAbortController();
    const batch: Batch<T> = { promise: work(controller.signal), controller, waiters: 0, started: true };
    this.#lanes.set(key, { running: batch, next: undefined });
    this.#forgetAfter(key, batch);
    return batch;
  }

  #queue(key: string, running: Lane<T>["running"], work: (signal: AbortSignal) => Promise<T>): Batch<T> {
    const controller = sharedAbortController();
    const begin = async () => {
      batch.started = true;
      this.#lanes.set(key, { running: batch, next: undefined });
      if (batch.waiters === 0) controller.abort();
      controller.signal.throwIfAborted();
      return await work(controller.signal);
    };
    const batch: Batch<T> = { promise: running.promise.then(begin, begin), controller, waiters: 0, started: false };
    this.#forgetAfter(key, batch);
    return batch;
  }

  #forgetAfter(key: string, batch: Batch<T>): void {
    const forget = () => {
      const lane = this.#lanes.get(key);
      if (lane?.running === batch && lane.next === undefined) this.#lanes.delete(key);
    };
    batch.promise.then(forget, forget);
  }

  async #wait(batch: Batch<T>, signal: AbortSignal): Promise<T> {
    batch.waiters++;
    try {
      return await abortable(batch.promise, signal);
    } finally {
      batch.waiters--;
      // Other callers may still join work that has not started.
      if (batch.waiters === 0 && batch.started && signal.aborted) batch.controller.abort(signal.reason);
    }
  }
}
