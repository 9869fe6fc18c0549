// A copy that another tool made has the cluster id of its source. Only a new object shows whether two nodes share one store.
import { type Clock, CodedError, randomHex, startDeadline } from "../../base/index.ts";
import type { ObjectStore } from "../../objectstore/index.ts";
import type { PeerResponse, QueryPeersDeps } from "./query-peers.ts";

const prefix = "probe/join/";
const checkTimeoutMs = 5000;
const readTimeoutMs = 3000;

/**
 * Writes an object and has the member that responded read it. Passes if the store or the member fails, or if the member's version does not
 * know the request. Errors: `cluster_mismatch`.
 */
export async function checkSameStore(
  { node, via, objectStorageUrl }: PeerResponse,
  { store, clock, random, logger, bootstrap }: QueryPeersDeps & { readonly store: ObjectStore },
  signal: AbortSignal,
): Promise<void> {
  const id = randomHex(random, 16);
  using deadline = startDeadline(clock, checkTimeoutMs, signal);
  try {
    await store.put(prefix + id, new Uint8Array(), deadline.signal);
    if (!(await bootstrap(via, deadline.signal, id)).lacksStoreProbe) return;
  } catch (error) {
    signal.throwIfAborted();
    logger.debug("could not verify that a member uses this node's object store", { member: node, error });
    return;
  } finally {
    await store.delete(prefix + id, deadline.signal).catch(() => {});
  }
  throw new CodedError("cluster_mismatch", "a member uses another copy of the object store; give all nodes the same object_storage.url", {
    member: node,
    theirs: objectStorageUrl,
    ours: store.description,
  });
}

/** Whether the store says that it lacks the object which a joiner wrote. */
export async function lacksStoreProbe(
  id: string,
  { store, clock }: { readonly store: ObjectStore; readonly clock: Clock },
  signal: AbortSignal,
): Promise<boolean> {
  if (!/^[0-9a-f]{32}$/.test(id)) return false;
  using deadline = startDeadline(clock, readTimeoutMs, signal);
  return await store.get(prefix + id, 1, deadline.signal).then(
    (found) => found === undefined,
    () => false,
  );
}
