export interface BatchQueueOptions {
  readonly maxBatchSize: number;
  /** Maximum number of queued items per key. */
  readonly maxWaiting: number;
}

interface KeyQueue<T> {
  readonly waiting: T[];
  readonly drained: Promise<void>;
}

/**
 * Processes the items of each key in batches, one batch at a time. The first item does not wait for others: a batch holds what arrived
 * while the previous one was processed.
 */
export class BatchQueue<T> {
  readonly #options: BatchQueueOptions;
  readonly #processBatch: (batch: readonly T[], key: string) => Promise<readonly T[]>;
  readonly #queues = new Map<string, KeyQueue<T>>();

  /** `processBatch` must not reject. The items that it returns are requeued at the front. */
  constructor(options: BatchQueueOptions, processBatch: (batch: readonly T[], key: string) => Promise<readonly T[]>) {
    this.#options = options;
    this.#processBatch = processBatch;
  }

  /** Returns false if the key's queue is full. */
  add(key: string, item: T): boolean {
    const queue = this.#queues.get(key);
    if (queue) {
      if (queue.waiting.length >= this.#options.maxWaiting) return false;
      queue.waiting.push(item);
    } else {
      const waiting = [item];
      this.#queues.set(key, { waiting, drained: this.#drain(key, waiting) });
    }
    return true;
  }

  /** Removes an item that is still queued. Returns false if it is not. */
  withdraw(key: string, item: T): boolean {
    const waiting = this.#queues.get(key)?.waiting ?? [];
    const index = waiting.indexOf(item);
    if (index !== -1) waiting.splice(index, 1);
    return index !== -1;
  }

  /** Resolves when all currently queued items are processed. */
  async drained(): Promise<void> {
    await Promise.all([...this.#queues.values()].map(({ drained }) => drained));
  }

  async #drain(key: string, waiting: T[]): Promise<void> {
    // Items added in the same tick share a batch.
    await Promise.resolve();
    try {
      while (waiting.length > 0) waiting.unshift(...(await this.#processBatch(waiting.splice(0, this.#options.maxBatchSize), key)));
    } finally {
      this.#queues.delete(key);
    }
  }
}
