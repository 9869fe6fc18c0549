import { type ListedObject, listAll, type ObjectStore } from "../../objectstore/index.ts";
import { ifDamaged } from "../records/damage-error.ts";
import { type Ancestor, readInheritance } from "./inheritance.ts";
import { contentsPrefix, forksOfAcceptedKey, lfsObjectKey, type PoolIncarnation } from "./lfs-keys.ts";

/** A repository's own and inherited LFS objects, by their ids. */
export interface LfsListing {
  /** The content that a download reads. */
  readonly contents: ReadonlyMap<string, ListedObject>;
  /** The key of a receipt, which proves that the repository had the object. */
  readonly receipts: ReadonlyMap<string, string>;
}

/** What downloads find: a damaged list of ancestors inherits nothing. Errors: `store_unavailable`. */
export async function listReadableLfsObjects(incarnation: PoolIncarnation, store: ObjectStore, signal: AbortSignal): Promise<LfsListing> {
  return await listLfsObjects(incarnation, await readInheritance(store, incarnation, signal).catch(ifDamaged([])), store, signal);
}

/** `ancestors` come from `readInheritance`. Errors: `store_unavailable`. */
export async function listLfsObjects(
  incarnation: PoolIncarnation,
  ancestors: readonly Ancestor[],
  store: ObjectStore,
  signal: AbortSignal,
): Promise<LfsListing> {
  const contents = new Map<string, ListedObject>();
  const receipts = new Map<string, string>();
  for (const { repoId, fork } of [{ repoId: incarnation.repoId, fork: Number.POSITIVE_INFINITY }, ...ancestors]) {
    const owner = { poolId: incarnation.poolId, repoId };
    const listed = new Map((await listAll(store, contentsPrefix(owner), signal)).map((object) => [object.key, object]));
    for (const key of listed.keys()) {
      const [oid = ""] = key.slice(key.lastIndexOf("/") + 1).split(".");
      const forks = forksOfAcceptedKey(key);
      if (forks === undefined ? repoId !== incarnation.repoId : forks >= fork) continue;
      if (forks !== undefined) receipts.set(oid, key);
      const content = listed.get(lfsObjectKey(owner, oid));
      if (content && !contents.has(oid)) contents.set(oid, content);
    }
  }
  return { contents, receipts };
}
