import { CodedError, type Random, randomHex } from "../../base/index.ts";
import { clusterIdKey, type ObjectStore } from "../../objectstore/index.ts";
import { idByteCount, isId, urlSecretKey } from "./keys.ts";

/** The content of `cluster-id` in a copy that no node has served. Releases that do not know copies take it for damage, and do not start. */
export const unopenedCopy = "unopened copy";

const maxIdBytes = 1024;
const maxDescriptionLength = 800;
const movedPattern = /^moved ([0-9a-f]{32}) to ([0-9a-f]{32}) ([ -~]*)$/;

/** The copy that has replaced a store. */
export interface MoveTarget {
  readonly clusterId: string;
  /** Its location, for messages. */
  readonly description: string;
}

/** The content of `cluster-id`. */
export interface RecordedId {
  /** 32 hex digits, or `unopenedCopy`. */
  readonly id: string;
  /** Set if the store is marked as moved. Earlier releases take that mark for damage, and do not start. */
  readonly movedTo?: MoveTarget;
}

/**
 * The id of the cluster that owns a store, 32 hex digits, or `unopenedCopy`. The first caller chooses and records it. In a directory store
 * it is the file `<directory>/cluster-id`. Errors: `failed_precondition` if the store was moved; `store_unavailable`, `corrupt`.
 */
export async function readOrCreateClusterId(store: ObjectStore, random: Random, signal: AbortSignal): Promise<string> {
  return unlessMoved(await readOrCreate(store, clusterIdKey, () => randomHex(random, idByteCount), signal), store);
}

/** The id of the cluster that owns a store, even a moved one; undefined if none is recorded. Errors: `store_unavailable`, `corrupt`. */
export async function readClusterId(store: ObjectStore, signal: AbortSignal): Promise<string | undefined> {
  return (await readRecordedId(store, signal))?.id;
}

/** Like `readClusterId`, with the mark of a move. */
export async function readRecordedId(store: ObjectStore, signal: AbortSignal): Promise<RecordedId | undefined> {
  return await read(store, clusterIdKey, signal);
}

/** The id of a store that nodes may serve. Errors: `failed_precondition` if it was moved. */
export function unlessMoved({ id, movedTo }: RecordedId, store: ObjectStore): string {
  if (movedTo) throw new CodedError("failed_precondition", describeMove(movedTo), { store: store.description });
  return id;
}

/** Why nodes refuse a moved store, and how to go on. */
export function describeMove({ description }: MoveTarget): string {
  return `the object store was moved to ${description}; set object_storage.url to that store, or undo the move with gitaly store activate OLD_STORE`;
}

/** Keeps nodes from founding a cluster in an empty store. False if one has done so already. Errors: `store_unavailable`, `corrupt`. */
export async function reserveForCopy(store: ObjectStore, signal: AbortSignal): Promise<boolean> {
  return (await readOrCreate(store, clusterIdKey, () => unopenedCopy, signal)).id === unopenedCopy;
}

/** Replaces `unopenedCopy`, or the mark of a move, with the store's id. */
export async function writeClusterId(store: ObjectStore, clusterId: string, signal: AbortSignal): Promise<void> {
  await store.put(clusterIdKey, Buffer.from(`${clusterId}\n`), signal);
}

/** Marks the store with this id as moved. */
export async function writeMoveMark(store: ObjectStore, clusterId: string, target: MoveTarget, signal: AbortSignal): Promise<void> {
  const description = target.description.replace(/[^ -~]/gu, (char) => encodeURI(char)).slice(0, maxDescriptionLength) || "-";
  await store.put(clusterIdKey, Buffer.from(`moved ${clusterId} to ${target.clusterId} ${description}\n`), signal);
}

/**
 * The secret with which all nodes of a cluster sign URLs and digest their settings. Only those who can read the store know it. Errors:
 * `store_unavailable`, `corrupt`.
 */
export async function readOrCreateUrlSecret(store: ObjectStore, random: Random, signal: AbortSignal): Promise<string> {
  return (await readOrCreate(store, urlSecretKey, () => randomHex(random, idByteCount), signal)).id;
}

async function readOrCreate(store: ObjectStore, key: string, choose: () => string, signal: AbortSignal): Promise<RecordedId> {
  const found = await read(store, key, signal);
  if (found !== undefined) return found;
  const result = await store.createIfAbsent(key, Buffer.from(`${choose()}\n`), signal);
  // Another node may have been first, so the stored id applies, whatever the outcome of this write.
  const stored = await read(store, key, signal);
  if (stored !== undefined) return stored;
  const answer = result.outcome === "unknown" ? result.detail : result.outcome;
  throw new CodedError("store_unavailable", "an id could not be recorded in the object store", { key, answer, transient: true });
}

async function read(store: ObjectStore, key: string, signal: AbortSignal): Promise<RecordedId | undefined> {
  const bytes = await store.get(key, maxIdBytes, signal);
  if (bytes === undefined) return undefined;
  const text = Buffer.from(bytes).toString("latin1").trimEnd();
  if (isId(text) || (key === clusterIdKey && text === unopenedCopy)) return { id: text };
  const [, id, clusterId = "", description = ""] = (key === clusterIdKey && movedPattern.exec(text)) || [];
  if (id !== undefined) return { id, movedTo: { clusterId, description } };
  throw new CodedError("corrupt", 'an id in the object store is damaged; see "Repair a damaged store" in the backup guide', { key });
}
