const batchSize = 16;

/** Processes the items in small batches, so that a collection leaves the store's other connections to clients. */
export async function inBatches<T>(items: readonly T[], work: (item: T) => Promise<void>): Promise<void> {
  for (let at = 0; at < items.length; at += batchSize) await Promise.all(items.slice(at, at + batchSize).map(work));
}
