// A copy that another tool made has the cluster id of its source. Only a new object shows whether two nodes share one store.
import { type Clock, CodedError, randomHex, startDeadline } from "../../base/index.ts";
import type { ObjectStore } from "../../objectstore/index.ts";
import type { PeerResponse, QueryPeersDeps } from "./query-peers.ts";

const prefix = "probe/join/";
const checkTimeoutMs = 5000;
const readTimeoutMs = 3000;

/**
 * Writes an object and has the member that responded read it. False if the store or the member fails, or if the member's version does not
 * confirm the read. Errors: `cluster_mismatch` if the member's store lacks the object.
 */
export async function provesSameStore(
  { node, via, objectStorageUrl }: PeerResponse,
  { store, clock, random, logger, bootstrap }: QueryPeersDeps & { readonly store: ObjectStore },
  signal: AbortSignal,
): Promise<boolean> {
  const id = randomHex(random, 16);
  using deadline = startDeadline(clock, checkTimeoutMs, signal);
  try {
    await store.put(prefix + id, new Uint8Array(), deadline.signal);
    const { lacksStoreProbe, hasStoreProbe = false } = await bootstrap(via, deadline.signal, id);
    if (!lacksStoreProbe) return hasStoreProbe;
  } catch (error) {
    signal.throwIfAborted();
    logger.debug("could not verify that a member uses this node's object store", { member: node, error });
    return false;
  } finally {
    await store.delete(prefix + id, deadline.signal).catch(() => {});
  }
  throw new CodedError("cluster_mismatch", "a member uses another copy of the object store; give all nodes the same object_storage.url", {
    member: node,
    theirs: objectStorageUrl,
    ours: store.description,
  });
}

/** Whether the store has or lacks the object which a joiner wrote. Neither if it does not say. */
export async function readStoreProbe(
  id: string,
  { store, clock }: { readonly store: ObjectStore; readonly clock: Clock },
  signal: AbortSignal,
): Promise<Pick<PeerResponse, "hasStoreProbe" | "lacksStoreProbe">> {
  if (!/^[0-9a-f]{32}$/.test(id)) return {};
  using deadline = startDeadline(clock, readTimeoutMs, signal);
  return await store.get(prefix + id, 1, deadline.signal).then(
    (found) => ({ hasStoreProbe: found !== undefined, lacksStoreProbe: found === undefined }),
    () => ({}),
  );
}
