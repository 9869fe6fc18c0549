/**
 * Maps `items` with `work`, running up to `window` calls ahead of the consumer, and yields the results in order. If the consumer stops, all
 * started calls settle first, so that their source can be closed.
 */
export async function* mapAhead<T, R>(
  items: Iterable<T> | AsyncIterable<T>,
  work: (item: T) => Promise<R>,
  window = 32,
): AsyncGenerator<R> {
  const running: Promise<R>[] = [];
  try {
    for await (const item of items) {
      const result = work(item);
      // The consumer gets the rejection when it reaches this item.
      result.catch(() => {});
      running.push(result);
      if (running.length >= window) yield await (running.shift() as Promise<R>);
    }
    while (running.length > 0) yield await (running.shift() as Promise<R>);
  } finally {
    await Promise.allSettled(running);
  }
}
