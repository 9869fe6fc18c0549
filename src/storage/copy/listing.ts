import { allOrAbort } from "../../base/index.ts";
import { isStoreKey, type ListedObject, listPages, type ObjectStore } from "../../objectstore/index.ts";

/** Objects by key. */
export type Listing = ReadonlyMap<string, ListedObject>;

/** What both stores have below one prefix. */
export interface Listings {
  readonly source: Listing;
  readonly target: Listing;
}

export interface StorePair {
  readonly source: ObjectStore;
  readonly target: ObjectStore;
}

/** How many folders, or objects of one folder, are processed at a time. The stores limit the total number of requests. */
const parallelism = 16;

/** Everything below a prefix. Names that are no keys, such as a directory store's temporary files, belong to no store and are omitted. */
export async function listObjects(store: ObjectStore, prefix: string, signal: AbortSignal, delimiter?: "/"): Promise<Listing> {
  const found = new Map<string, ListedObject>();
  for await (const { objects } of listPages(store, { prefix, ...(delimiter && { delimiter }) }, signal)) {
    for (const object of objects) if (isStoreKey(object.key)) found.set(object.key, object);
  }
  return found;
}

export async function listBoth({ source, target }: StorePair, prefix: string, signal: AbortSignal, delimiter?: "/"): Promise<Listings> {
  const [inSource, inTarget] = await Promise.all([
    listObjects(source, prefix, signal, delimiter),
    listObjects(target, prefix, signal, delimiter),
  ]);
  return { source: inSource, target: inTarget };
}

/** The folders directly below a prefix, one page at a time. */
export async function* foldersOf(store: ObjectStore, prefix: string, signal: AbortSignal): AsyncGenerator<string> {
  for await (const { prefixes } of listPages(store, { prefix, delimiter: "/" }, signal)) {
    yield* prefixes.filter((folder) => isStoreKey(folder.slice(0, -1)));
  }
}

/** The source's folders, then those that only the target has. Stores list folders in different orders, so the lists cannot be merged. */
export async function forEachFolder(
  { source, target }: StorePair,
  prefix: string,
  work: (folder: string, signal: AbortSignal) => Promise<void>,
  signal: AbortSignal,
): Promise<void> {
  await forEachParallel(foldersOf(source, prefix, signal), work, signal);
  const ifTargetOnly = async (folder: string, limited: AbortSignal) => {
    if (!(await hasPrefix(source, folder, limited))) await work(folder, limited);
  };
  await forEachParallel(foldersOf(target, prefix, signal), ifTargetOnly, signal);
}

export async function hasPrefix(store: ObjectStore, prefix: string, signal: AbortSignal): Promise<boolean> {
  return (await store.list({ prefix, maxKeys: 1 }, signal)).objects.length > 0;
}

/** Processes items as they arrive, several at a time. The first failure aborts the others. */
export async function forEachParallel<T>(
  items: AsyncGenerator<T> | readonly T[],
  work: (item: T, signal: AbortSignal) => Promise<unknown>,
  signal: AbortSignal,
): Promise<void> {
  const [remaining, workers] = "length" in items ? [items.values(), Math.min(items.length, parallelism)] : [items, parallelism];
  const worker = async (limited: AbortSignal) => {
    for await (const item of remaining) {
      limited.throwIfAborted();
      await work(item, limited);
    }
  };
  await allOrAbort(
    Array.from({ length: workers }, () => worker),
    signal,
  );
}
