import type { ListedObject, ListPage, ListRequest, ObjectStore } from "../object-store.ts";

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
