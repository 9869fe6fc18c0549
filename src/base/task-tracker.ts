/** Tracks tasks that may outlive their caller, so that a component can await them when it closes. */
export class TaskTracker {
  readonly #promises = new Set<Promise<unknown>>();

  /** Returns `promise` and tracks it until it settles. */
  track<T>(promise: Promise<T>): Promise<T> {
    this.#promises.add(promise);
    const untrack = () => void this.#promises.delete(promise);
    promise.then(untrack, untrack);
    return promise;
  }

  /** Resolves when all currently tracked tasks have settled. */
  async settled(): Promise<void> {
    await Promise.allSettled(this.#promises);
  }
}
