import { minObjectsForGraph, totalObjects } from "../../../git/index.ts";
import {
  canStoreCommitGraph,
  coveredObjects,
  type Generation,
  hasManyRefTables,
  layerOf,
  objectsFromBase,
  type Pack,
  packsInRoles,
  parseArtifactName,
} from "../../../storage/index.ts";
import type { StoredVersion } from "../../housekeeping.ts";
import type { GraphChecks } from "./graph-checks.ts";

/** Describes a generation for the planning of compactions. */
export function storedVersion(generation: Generation, graphChecks: GraphChecks): StoredVersion {
  const { packs, commitGraph } = generation;
  const [base] = packsInRoles(packs, "base");
  const reachable = packsInRoles(packs, "internal", "topics", "base", "added");
  const isUnverified = graphChecks.isUnverified(generation);
  const needsGraph = isUnverified || totalObjects(reachable) >= minObjectsForGraph;
  const wantsGraph = base !== undefined && canStoreCommitGraph(generation) && needsGraph && !graphChecks.hasNoCommits(generation);
  const covered = commitGraph && coveredObjects(commitGraph);
  const graphState = {
    sizeBytes: commitGraph && covered !== undefined ? commitGraph.sizeBytes : 0,
    objectsBehind: objectsFromBase(packs) - (covered ?? 0),
    ...(isUnverified ? { isUnverified } : {}),
  };
  return {
    relativePath: generation.path,
    generation: generation.n,
    packs: packs.map(({ pack, bitmap, objectCount }) => ({
      id: pack.name,
      objectCount,
      sizeBytes: pack.sizeBytes,
      hasBitmap: bitmap !== undefined,
    })),
    manyRefTables: hasManyRefTables(generation),
    ...(base && lacksLayers(generation, base) ? { lacksLayers: true } : {}),
    ...(wantsGraph ? { commitGraph: graphState } : {}),
  };
}

/** A fork keeps a base pack that it shares, whatever that holds: a repack would store another copy. */
function lacksLayers({ repoId }: Generation, base: Pack): boolean {
  return layerOf(base) === undefined && parseArtifactName(base.pack.name)?.repoId === repoId;
}
