// Nodes on a provisional copy show that they run, so that no pass takes it from them. Safety does not depend on it: the copy's state decides.
import { listAll, type ObjectStore, type StoreDeps } from "../../objectstore/index.ts";

const prefix = "probe/serving/";

/** Writes the heartbeat of the node process with this id. */
export async function writeHeartbeat(store: ObjectStore, id: string, signal: AbortSignal): Promise<void> {
  await store.put(prefix + id, new Uint8Array(), signal);
}

export async function deleteHeartbeat(store: ObjectStore, id: string, signal: AbortSignal): Promise<void> {
  await store.delete(prefix + id, signal);
}

/** Whether a node writes its heartbeat within `waitMs`. Deletes those of killed nodes. Does not wait if all nodes have stopped cleanly. */
export async function hasRunningNode({ store, clock }: StoreDeps, waitMs: number, signal: AbortSignal): Promise<boolean> {
  const before = new Map((await listAll(store, prefix, signal)).map(({ key, lastModifiedMs }) => [key, lastModifiedMs]));
  if (before.size === 0) return false;
  await clock.sleep(waitMs, signal);
  const after = await listAll(store, prefix, signal);
  if (after.some(({ key, lastModifiedMs }) => before.get(key) !== lastModifiedMs)) return true;
  for (const { key } of after) await store.delete(key, signal);
  return false;
}
