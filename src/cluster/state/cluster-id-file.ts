import { accessSync, constants } from "node:fs";
import { join } from "node:path";
import { readFileIfExists, writeFileAtomic } from "../../base/index.ts";

/**
 * Writes the cluster's id into a data directory. A joiner that gets a path from a member finds out by this file whether the path names the
 * same directory on its own host.
 */
export function markDataDir(dataDir: string, clusterId: string): void {
  writeFileAtomic(join(dataDir, "cluster-id"), `${clusterId}\n`);
}

/** Whether a node with this data directory has served a cluster before. */
export function isMarked(dataDir: string): boolean {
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
