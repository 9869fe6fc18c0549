import { accessSync, constants } from "node:fs";
import { join } from "node:path";
import { CodedError, readFileIfExists, writeFileAtomic } from "../../base/index.ts";
import type { StoreIdentity } from "../../storage/index.ts";

/**
 * Writes the cluster's id into a data directory. A joiner that gets a path from a member finds out by this file whether the path names the
 * same directory on its own host.
 */
export function recordClusterId(dataDir: string, clusterId: string): void {
  writeFileAtomic(join(dataDir, "cluster-id"), `${clusterId}\n`);
}

const movedFromFile = (dataDir: string) => join(dataDir, "moved-from");

/** Refuses a store that the node has left for a copy, as a node would use whose configuration lost the new URL. Errors: `cluster_mismatch`. */
export function checkNotMovedFrom(dataDir: string, clusterId: string): void {
  const file = movedFromFile(dataDir);
  if (!readFileIfExists(file)?.includes(clusterId)) return;
  const message = "this node has moved to a copy of this object store; set object_storage.url to the copy, or remove the file to go back";
  throw new CodedError("cluster_mismatch", message, { file });
}

/**
 * Remembers that the node now serves a copy of the store that it served before. Call it before `recordClusterId`. Errors: those of
 * `checkNotMovedFrom`.
 */
export function followMove(dataDir: string, { clusterId, originId, sourceId }: StoreIdentity): void {
  checkNotMovedFrom(dataDir, clusterId);
  const file = movedFromFile(dataDir);
  const left = readFileIfExists(file) ?? "";
  const previous = [originId, sourceId].find((id) => id !== undefined && id !== clusterId && belongsToCluster(dataDir, id));
  if (previous !== undefined && !left.includes(previous)) writeFileAtomic(file, `${left}${previous}\n`);
}

/** Whether a node with this data directory has served a cluster before. */
export function hasClusterId(dataDir: string): boolean {
  return readFileIfExists(join(dataDir, "cluster-id")) !== undefined;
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
