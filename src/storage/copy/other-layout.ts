// A directory store fans slots out over two directory levels, and a bucket does not. Tools that copy files keep the source's layout.
import { CodedError } from "../../base/index.ts";
import {
  fannedOutKey,
  fanOutSuffix,
  isSlotLike,
  isStoreKey,
  type ListPage,
  type ListRequest,
  listPages,
  type ObjectStore,
  withoutFanOut,
} from "../../objectstore/index.ts";
import { repositoriesPrefix } from "../records/keys.ts";

/** Other programs may have left files that sort before the first record. */
const sampledKeys = 8;

/** Errors: `failed_precondition` if the store's first record is in the layout of another kind of store; `store_unavailable`. */
export async function checkLayout(store: ObjectStore, signal: AbortSignal): Promise<void> {
  const { objects } = await store.list({ prefix: repositoriesPrefix, maxKeys: sampledKeys }, signal);
  const key = objects.map((object) => object.key).find((listed) => isSlotLike(withoutFanOut(listed)));
  if (key === undefined || (key === withoutFanOut(key) && (await canOpen(store, key, signal)))) return;
  throw new CodedError(
    "failed_precondition",
    "the object store was copied file by file between a directory and a bucket, whose key layouts differ; " +
      "convert it with gitaly store copy THIS_STORE EMPTY_STORE, and start on the new store",
    { store: store.description },
  );
}

async function canOpen(store: ObjectStore, key: string, signal: AbortSignal): Promise<boolean> {
  await using stream = await store.open(key, signal);
  return stream !== undefined;
}

/** A view of a store that also reads the slots which were copied from a directory file by file, under their proper keys. */
export function withFannedOutSlots(store: ObjectStore): ObjectStore {
  // Set by the first listed key that is fanned out. Until then, an absent key costs no second request.
  let hasFannedOut = false;
  const read = async <T>(key: string, request: (stored: string) => Promise<T | undefined>) =>
    (await request(key)) ?? (hasFannedOut && isSlotLike(key) ? await request(fannedOutKey(key)) : undefined);
  const list = async (request: ListRequest, signal: AbortSignal): Promise<ListPage> => {
    const page = await store.list(request, signal);
    const objects = [...page.objects];
    const isFanOut = (prefix: string) => prefix.endsWith(`${fanOutSuffix}/`);
    for (const prefix of page.prefixes.filter(isFanOut)) {
      for await (const below of listPages(store, { prefix: prefix.slice(0, -2) }, signal)) objects.push(...below.objects);
    }
    hasFannedOut ||= objects.some(({ key }) => !isStoreKey(key) && isStoreKey(withoutFanOut(key)));
    return {
      objects: objects.map((object) => ({ ...object, key: withoutFanOut(object.key) })),
      prefixes: page.prefixes.filter((prefix) => !isFanOut(prefix)),
      next: page.next,
    };
  };
  return {
    description: store.description,
    list,
    get: (key, maxBytes, signal) => read(key, (stored) => store.get(stored, maxBytes, signal)),
    open: (key, signal, range) => read(key, (stored) => store.open(stored, signal, range)),
    put: (key, body, signal) => store.put(key, body, signal),
    createIfAbsent: (key, body, signal) => store.createIfAbsent(key, body, signal),
    delete: (key, signal) => store.delete(key, signal),
    [Symbol.asyncDispose]: async () => await store[Symbol.asyncDispose](),
  };
}
