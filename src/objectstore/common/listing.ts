import type { ListedObject, ListPage, ListRequest, ObjectStore } from "./object-store.ts";

const batchSize = 16;

/** All pages of a list. */
export async function* listPages(store: Pick<ObjectStore, "list">, request: ListRequest, signal: AbortSignal): AsyncGenerator<ListPage> {
  let { continuation } = request;
  do {
    const page = await store.list({ ...request, continuation }, signal);
    yield page;
    continuation = page.next;
  } while (continuation !== undefined);
}

/** Everything below a prefix, sorted by key. */
export async function listAll(store: ObjectStore, prefix: string, signal: AbortSignal): Promise<readonly ListedObject[]> {
  const found: ListedObject[] = [];
  for await (const { objects } of listPages(store, { prefix }, signal)) found.push(...objects);
  return found.sort((a, b) => (a.key < b.key ? -1 : 1));
}

/** The continuation token of a store that lists in byte order: the key after which the next page begins. */
export function continueAfter(lastKey: string | undefined, lastPrefix: string | undefined): string | undefined {
  // "0" follows "/" in byte order, so it sorts after all keys below the prefix.
  const afterPrefix = lastPrefix === undefined ? undefined : `${lastPrefix.slice(0, -1)}0`;
  if (afterPrefix === undefined || lastKey === undefined) return afterPrefix ?? lastKey;
  return lastKey > afterPrefix ? lastKey : afterPrefix;
}

/** The size and time of an object; undefined if it is absent. Costs one request, unless the store lists extensions of the key before it. */
export async function findObject(store: Pick<ObjectStore, "list">, key: string, signal: AbortSignal): Promise<ListedObject | undefined> {
  for await (const { objects } of listPages(store, { prefix: key, maxKeys: 1 }, signal)) {
    if (objects[0]?.key === key) return objects[0];
  }
  return undefined;
}

/** Processes the items in small batches, so that a collection leaves the store's other connections to clients. */
export async function inBatches<T>(items: readonly T[], work: (item: T) => Promise<void>): Promise<void> {
  for (let at = 0; at < items.length; at += batchSize) await Promise.all(items.slice(at, at + batchSize).map(work));
}
