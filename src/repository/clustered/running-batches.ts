interface RunningBatch {
  readonly refs: ReadonlySet<string>;
  readonly ended: Promise<unknown>;
}

/** The batches of pushes that are being uploaded or committed, by the key of their queue. */
export class RunningBatches {
  readonly #batches = new Map<string, Set<RunningBatch>>();

  /** `work` moves `refs`, and reports its own errors. */
  add(key: string, refs: ReadonlySet<string>, work: Promise<unknown>): void {
    const running = this.#batches.get(key) ?? new Set();
    const ended = Promise.allSettled([work]).then(() => {
      running.delete(batch);
      if (running.size === 0) this.#batches.delete(key);
    });
    const batch: RunningBatch = { refs, ended };
    this.#batches.set(key, running.add(batch));
  }

  async untilFewerThan(key: string, count: number): Promise<void> {
    while (this.#of(key).length >= count) await Promise.race(this.#of(key).map(({ ended }) => ended));
  }

  /** Waits for the batches that move any of `refs`. */
  async untilNoneMoves(key: string, refs: ReadonlySet<string>): Promise<void> {
    for (const batch of this.#of(key)) if ([...refs].some((ref) => batch.refs.has(ref))) await batch.ended;
  }

  async settled(): Promise<void> {
    await Promise.all([...this.#batches.keys()].map((key) => this.untilFewerThan(key, 1)));
  }

  #of(key: string): readonly RunningBatch[] {
    return [...(this.#batches.get(key) ?? [])];
  }
}
