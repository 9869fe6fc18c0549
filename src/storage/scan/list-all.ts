import type { ListedObject, ObjectStore } from "../object-store.ts";

/** Everything below a prefix, in byte order. */
export async function listAll(store: ObjectStore, prefix: string, signal: AbortSignal): Promise<readonly ListedObject[]> {
  const found: ListedObject[] = [];
  let startAfter: string | undefined;
  do {
    const page = await store.list({ prefix, ...(startAfter === undefined ? {} : { startAfter }) }, signal);
    for (const object of page.objects) found.push(object);
    startAfter = page.next;
  } while (startAfter !== undefined);
  return found;
}
