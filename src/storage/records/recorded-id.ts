import { CodedError, type Random, randomHex } from "../../base/index.ts";
import { clusterIdKey, type ObjectStore } from "../../objectstore/index.ts";
import { idByteCount, isId, urlSecretKey } from "./keys.ts";

/** The content of `cluster-id` in a copy that no node has served. Releases that do not know copies take it for damage, and do not start. */
export const unopenedCopy = "unopened copy";

/**
 * The id of the cluster that owns a store, 32 hex digits, or `unopenedCopy`. The first caller chooses and records it. In a directory store
 * it is the file `<directory>/cluster-id`. Errors: `store_unavailable`, `corrupt`.
 */
export async function readOrCreateClusterId(store: ObjectStore, random: Random, signal: AbortSignal): Promise<string> {
  return await readOrCreate(store, clusterIdKey, () => randomHex(random, idByteCount), signal);
}

/** The id of the cluster that owns a store, or `unopenedCopy`; undefined if none is recorded. Errors: `store_unavailable`, `corrupt`. */
export async function readClusterId(store: ObjectStore, signal: AbortSignal): Promise<string | undefined> {
  return await read(store, clusterIdKey, signal);
}

/** Keeps nodes from founding a cluster in an empty store. False if one has done so already. Errors: `store_unavailable`, `corrupt`. */
export async function reserveForCopy(store: ObjectStore, signal: AbortSignal): Promise<boolean> {
  return (await readOrCreate(store, clusterIdKey, () => unopenedCopy, signal)) === unopenedCopy;
}

/** Replaces `unopenedCopy` with the copy's id. */
export async function writeClusterId(store: ObjectStore, clusterId: string, signal: AbortSignal): Promise<void> {
  await store.put(clusterIdKey, Buffer.from(`${clusterId}\n`), signal);
}

/** The secret with which all nodes of a cluster sign URLs. Only those who can read the store know it. Errors: `store_unavailable`, `corrupt`. */
export async function readOrCreateUrlSecret(store: ObjectStore, random: Random, signal: AbortSignal): Promise<string> {
  return await readOrCreate(store, urlSecretKey, () => randomHex(random, idByteCount), signal);
}

async function readOrCreate(store: ObjectStore, key: string, choose: () => string, signal: AbortSignal): Promise<string> {
  const found = await read(store, key, signal);
  if (found !== undefined) return found;
  const result = await store.createIfAbsent(key, Buffer.from(`${choose()}\n`), signal);
  // Another node may have been first, so the stored id applies, whatever the outcome of this write.
  const stored = await read(store, key, signal);
  if (stored !== undefined) return stored;
  const answer = result.outcome === "unknown" ? result.detail : result.outcome;
  throw new CodedError("store_unavailable", "an id could not be recorded in the object store", { key, answer, transient: true });
}

async function read(store: ObjectStore, key: string, signal: AbortSignal): Promise<string | undefined> {
  const bytes = await store.get(key, 1024, signal);
  if (bytes === undefined) return undefined;
  const id = Buffer.from(bytes).toString("latin1").trimEnd();
  if (!isId(id) && !(key === clusterIdKey && id === unopenedCopy))
    throw new CodedError("corrupt", 'an id in the object store is damaged; see "Repair a damaged store" in the backup guide', { key });
  return id;
}
