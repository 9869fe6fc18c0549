import { LRUCache } from "lru-cache";
import { CodedError, entryLimit, neverAborted } from "../../base/index.ts";
import { type CreateResult, type DirectAccess, type ObjectStore, storeView } from "../../objectstore/index.ts";
import { leasesPrefix, poolsPrefix, repositoriesPrefix } from "../records/keys.ts";
import type { WriteFence } from "./write-fence.ts";

type Fence = Pick<WriteFence, "verify" | "endProvisional">;
type Guard = <T>(key: string, signal: AbortSignal, write: () => Promise<T>) => Promise<T>;

/** No pass copies these keys. */
const unfencedPrefixes = ["probe/", leasesPrefix];
/** A pass can reset or keep every other key that a node writes. */
const repositoryPrefixes = [repositoriesPrefix, poolsPrefix];
const maxUnsettledKeys = 10_000;

/**
 * A view of `store` in which a write begins, and succeeds, only while the fence allows it. So a move has copied every write that has
 * succeeded. It does not own `store`.
 */
export function fencedStore(store: ObjectStore, fence: Fence): ObjectStore {
  // A writer reads such a key to learn whether its create-only write has succeeded.
  const unsettled = new LRUCache<string, true>(entryLimit(maxUnsettledKeys));
  const isFenced = (key: string) => !unfencedPrefixes.some((prefix) => key.startsWith(prefix));
  const admit = async (key: string, signal: AbortSignal) => {
    await fence.verify(signal);
    if (repositoryPrefixes.some((prefix) => key.startsWith(prefix))) await fence.endProvisional(signal);
  };
  const guard: Guard = async (key, signal, write) => {
    if (!isFenced(key)) return await write();
    await admit(key, signal);
    const result = await write();
    await fence.verify(signal);
    return result;
  };
  const createIfAbsent = async (key: string, body: Uint8Array, signal: AbortSignal): Promise<CreateResult> => {
    if (!isFenced(key)) return await store.createIfAbsent(key, body, signal);
    await admit(key, signal);
    unsettled.set(key, true);
    const result = await store.createIfAbsent(key, body, signal);
    if (result.outcome !== "created") return result;
    try {
      await fence.verify(signal);
    } catch (error) {
      return { outcome: "unknown", detail: error instanceof Error ? error.message : String(error), refused: false };
    }
    unsettled.delete(key);
    return result;
  };
  const get = async (key: string, maxBytes: number, signal: AbortSignal) => {
    const bytes = await store.get(key, maxBytes, signal);
    if (bytes === undefined || !unsettled.has(key)) return bytes;
    await fence.verify(signal).catch((cause: unknown) => {
      if (!CodedError.is(cause, "store_refuses_writes")) throw cause;
      throw new CodedError("outcome_unknown", `outcome unknown: ${cause.message}`, { key }, { cause });
    });
    unsettled.delete(key);
    return bytes;
  };
  return storeView(store, {
    direct: store.direct && fencedAccess(store.direct, guard),
    get,
    delete: (key, signal) => guard(key, signal, () => store.delete(key, signal)),
    put: (key, body, signal) => guard(key, signal, () => store.put(key, body, signal)),
    createIfAbsent,
  });
}

/** A signed upload counts only once the node has written its receipt. */
function fencedAccess(direct: DirectAccess, guard: Guard): DirectAccess {
  return {
    maxBytes: direct.maxBytes,
    signDownload: (key, expiresInMs) => direct.signDownload(key, expiresInMs),
    checksContent: (signal) => direct.checksContent(signal),
    signUpload: (key, content, expiresInMs) => guard(key, neverAborted, () => direct.signUpload(key, content, expiresInMs)),
    copy: (from, to, sizeBytes, signal) => guard(to, signal, () => direct.copy(from, to, sizeBytes, signal)),
  };
}
