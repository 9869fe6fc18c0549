/**
 * Yields the items of `source` and calls `release` once: when they end, fail or are abandoned, or when `signal` aborts
 * between two reads. This is no generator, because a generator that was never started skips its `finally`.
 */
export function withRelease<T>(source: AsyncIterable<T>, signal: AbortSignal, release: () => PromiseLike<void>): AsyncIterableIterator<T> {
  const iterator = source[Symbol.asyncIterator]();
  let waiting = 0;
  let closed: Promise<void> | undefined;

  const close = (): Promise<void> => {
    closed ??= (async () => {
      signal.removeEventListener("abort", onAbort);
      try {
        await iterator.return?.();
      } finally {
        await release();
      }
    })();
    return closed;
  };
  const onAbort = () => {
    // A pending read gets the source's own error and closes afterwards.
    if (waiting === 0) close().catch(() => {});
  };
  if (signal.aborted) onAbort();
  else signal.addEventListener("abort", onAbort, { once: true });

  return {
    async next() {
      if (closed) {
        await closed;
        signal.throwIfAborted();
        return { done: true, value: undefined };
      }
      waiting++;
      let result: IteratorResult<T>;
      try {
        result = await iterator.next();
      } catch (error) {
        await close().catch(() => {});
        throw error;
      } finally {
        waiting--;
      }
      if (result.done) await close();
      return result;
    },
    async return() {
      await close();
      return { done: true, value: undefined };
    },
    [Symbol.asyncIterator]() {
      return this;
    },
  };
}
