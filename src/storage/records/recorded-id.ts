import { CodedError, type Random, randomHex } from "../../base/index.ts";
import type { ObjectStore } from "../object-store.ts";
import { clusterIdKey, idByteCount, isId, urlSecretKey } from "./keys.ts";

/**
 * The id of the cluster that owns a store, 32 hex digits. The first caller chooses and records it. In a directory store it is the file
 * `<directory>/cluster-id`. Errors: `store_unavailable`, `corrupt`.
 */
export async function readOrCreateClusterId(store: ObjectStore, random: Random, signal: AbortSignal): Promise<string> {
  return await readOrCreate(store, clusterIdKey, random, signal);
}

/** The id of the cluster that owns a store; undefined if none is recorded. Errors: `store_unavailable`, `corrupt`. */
export async function readClusterId(store: ObjectStore, signal: AbortSignal): Promise<string | undefined> {
  return await read(store, clusterIdKey, signal);
}

/** The secret with which all nodes of a cluster sign URLs. Only those who can read the store know it. Errors: `store_unavailable`, `corrupt`. */
export async function readOrCreateUrlSecret(store: ObjectStore, random: Random, signal: AbortSignal): Promise<string> {
  return await readOrCreate(store, urlSecretKey, random, signal);
}

async function readOrCreate(store: ObjectStore, key: string, random: Random, signal: AbortSignal): Promise<string> {
  const found = await read(store, key, signal);
  if (found !== undefined) return found;
  const result = await store.createIfAbsent(key, Buffer.from(`${randomHex(random, idByteCount)}\n`), signal);
  // Another node may have been first, so the stored id applies, whatever the outcome of this write.
  const settled = await read(store, key, signal);
  if (settled !== undefined) return settled;
  const answer = result.outcome === "unknown" ? result.detail : result.outcome;
  throw new CodedError("store_unavailable", "an id could not be recorded in the object store", { key, answer, transient: true });
}

async function read(store: ObjectStore, key: string, signal: AbortSignal): Promise<string | undefined> {
  const bytes = await store.get(key, 1024, signal);
  if (bytes === undefined) return undefined;
  const id = Buffer.from(bytes).toString("latin1").trimEnd();
  if (!isId(id))
    throw new CodedError("corrupt", 'an id in the object store is damaged; see "Repair a damaged store" in the backup guide', { key });
  return id;
}
