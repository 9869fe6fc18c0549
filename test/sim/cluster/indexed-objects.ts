import type { MemoryObjectStore } from "../../support/storage/memory-object-store.ts";

type Objects = MemoryObjectStore["objects"];
type Stored = NonNullable<ReturnType<Objects["get"]>>;

/** The objects of a store, indexed by folder, so that a list does not scan 100,000 repositories. */
export class IndexedObjects extends Map<string, Stored> {
  readonly #folders = new Map<string, Objects>();

  override set(key: string, stored: Stored): this {
    for (const folder of foldersOf(key)) this.#folders.set(folder, (this.#folders.get(folder) ?? new Map()).set(key, stored));
    return super.set(key, stored);
  }

  override delete(key: string): boolean {
    for (const folder of foldersOf(key)) this.#folders.get(folder)?.delete(key);
    return super.delete(key);
  }

  /** At least the objects whose keys start with `prefix`. */
  readonly candidates = (prefix: string): Objects => {
    const folder = foldersOf(prefix).at(-1);
    return folder === undefined ? this : (this.#folders.get(folder) ?? new Map());
  };
}

/** The first two levels. */
function foldersOf(key: string): string[] {
  const [first, second, rest] = key.split("/");
  if (second === undefined) return [];
  return rest === undefined ? [`${first}/`] : [`${first}/`, `${first}/${second}/`];
}
