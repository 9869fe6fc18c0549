import { parseZoneText } from "../../../base/index.ts";
import type { RepositoryInfo } from "../../../proto/gen/gitaly_gossip/v1/RepositoryInfo.ts";
import type { RepositoryInfo as Facts } from "../../../repository/index.ts";

/** Converts a repository's metadata to its message. `clusterReplicas` is the replica count of repositories that do not set their own. */
export function repositoryInfo(entry: Facts, clusterReplicas: number): RepositoryInfo & { relativePath: string; defaultBranch: Buffer } {
  const { zone, pinned } = parseZoneText(entry.placement);
  return {
    relativePath: entry.path,
    id: entry.repoId,
    objectFormat: entry.objectFormat,
    defaultBranch: Buffer.from(entry.head.replace(/^refs\/heads\//, ""), "latin1"),
    generation: String(entry.generation),
    replicas: entry.replicas > 0 ? entry.replicas : clusterReplicas,
    sizeBytes: String(entry.sizeBytes),
    refs: String(entry.refCount),
    packs: String(entry.packCount),
    createdAtMs: String(entry.createdAtMs),
    updatedAtMs: String(entry.updatedAtMs),
    expiresAtMs: String(entry.expiresAtMs),
    zone,
    zonePinned: pinned,
  };
}
