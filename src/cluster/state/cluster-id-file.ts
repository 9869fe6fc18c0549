import { accessSync, constants, statSync, utimesSync } from "node:fs";
import { join } from "node:path";
import { CodedError, readFileIfExists, writeFileAtomic } from "../../base/index.ts";
import type { SourceMemory, StoreIdentity } from "../../storage/index.ts";

/**
 * Writes the cluster's id into a data directory. A joiner that gets a path from a member finds out by this file whether the path names the
 * same directory on its own host.
 */
export function recordClusterId(dataDir: string, clusterId: string): void {
  writeFileAtomic(join(dataDir, "cluster-id"), `${clusterId}\n`);
}

const movedFromFile = (dataDir: string) => join(dataDir, "moved-from");

/** The ids of the stores that the node, or one of its peers, has left for a copy. */
export function readMovedFrom(dataDir: string): readonly string[] {
  return readFileIfExists(movedFromFile(dataDir))?.match(/[0-9a-f]{32}/g) ?? [];
}

export function addMovedFrom(dataDir: string, clusterId: string): void {
  const left = readMovedFrom(dataDir);
  if (!left.includes(clusterId)) writeFileAtomic(movedFromFile(dataDir), `${[...left, clusterId].join("\n")}\n`);
}

/** Why a node refuses a store that is listed in `moved-from`, and how to go on. */
export const movedFromRefusal =
  "this node or a peer has moved to a copy of this object store. If that is a backup, or to undo a move, stop the nodes on it, and remove " +
  "the file moved-from from each data directory. After a move, set object_storage.url to the copy";

/** Refuses a store that the node has left for a copy, as a node would use whose configuration lost the new URL. Errors: `cluster_mismatch`. */
export function checkNotMovedFrom(dataDir: string, clusterId: string): void {
  if (readMovedFrom(dataDir).includes(clusterId))
    throw new CodedError("cluster_mismatch", movedFromRefusal, { file: movedFromFile(dataDir) });
}

/**
 * Remembers that the node now serves a copy of the store that it served before. Call it before `recordClusterId`. Errors: those of
 * `checkNotMovedFrom`.
 */
export function followMove(dataDir: string, { clusterId, originId, sourceId }: StoreIdentity): void {
  checkNotMovedFrom(dataDir, clusterId);
  const previous = [originId, sourceId].find((id) => id !== undefined && id !== clusterId && belongsToCluster(dataDir, id));
  if (previous !== undefined) addMovedFrom(dataDir, previous);
}

/**
 * Notes that the node serves its store now, as the modification time of `cluster-id`, which every release sets at its start. A copy whose
 * last pass is older cannot be the target of a move.
 */
export function markServed(dataDir: string, nowMs: number): void {
  try {
    utimesSync(join(dataDir, "cluster-id"), nowMs / 1000, nowMs / 1000);
  } catch {
    // An older time only turns the refusal of a backup into a warning.
  }
}

/** What the data directory says about the store with this id. */
export function memoryOf(dataDir: string, clusterId: string | undefined): SourceMemory {
  const hasServed = clusterId !== undefined && belongsToCluster(dataDir, clusterId);
  return { hasServed, servedAtMs: hasServed ? statSync(join(dataDir, "cluster-id")).mtimeMs : undefined };
}

/** Whether a node with this data directory has served a cluster before. */
export function hasClusterId(dataDir: string): boolean {
  return readFileIfExists(join(dataDir, "cluster-id")) !== undefined;
}

/** Whether the store that a node with this data directory has served last is not the embedded one in that directory. */
export function hasServedExternalStore(dataDir: string): boolean {
  const clusterId = readFileIfExists(join(dataDir, "cluster-id"))?.trim();
  return clusterId !== undefined && !belongsToCluster(join(dataDir, "objects"), clusterId);
}

/** Whether `directory` exists on this host, is accessible to this user, and holds this cluster's id. */
export function belongsToCluster(directory: string, clusterId: string): boolean {
  try {
    accessSync(directory, constants.R_OK | constants.W_OK | constants.X_OK);
    return readFileIfExists(join(directory, "cluster-id"))?.trim() === clusterId;
  } catch {
    return false;
  }
}
