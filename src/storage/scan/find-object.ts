import type { ListedObject, ObjectStore } from "../object-store.ts";
import { listPages } from "./list-all.ts";

/** The size and time of an object; undefined if it is absent. Costs one request, unless the store lists extensions of the key before it. */
export async function findObject(store: Pick<ObjectStore, "list">, key: string, signal: AbortSignal): Promise<ListedObject | undefined> {
  for await (const { objects } of listPages(store, { prefix: key, maxKeys: 1 }, signal)) {
    if (objects[0]?.key === key) return objects[0];
  }
  return undefined;
}
