/** Counts in-flight calls per node, so that reads go to the less loaded ones. */
export class RunningCalls {
  readonly #counts = new Map<string, number>();

  at(url: string): number {
    return this.#counts.get(url) ?? 0;
  }

  /** Counts a call until the result is disposed. */
  begin(url: string): Disposable {
    this.#counts.set(url, this.at(url) + 1);
    return {
      [Symbol.dispose]: () => {
        const left = this.at(url) - 1;
        if (left > 0) this.#counts.set(url, left);
        else this.#counts.delete(url);
      },
    };
  }
}
