import type { PackInfo, StoredVersion } from "../../repository/index.ts";

/** What to do with the packs of a repository. */
export type CompactionPlan =
  | { readonly kind: "merge"; readonly packIds: readonly string[] }
  /** A full repack, with a bitmap. */
  | { readonly kind: "repack" }
  /** An update of the commit-graph. */
  | { readonly kind: "graph" };

/** Packs not covered by the bitmap. Each costs a clone about as much as one more commit there. */
const maxLoosePacks = 9;

/**
 * The geometric factor: a pack is merged only with packs that together have at least a third of its objects, so that each object is copied
 * only a few times.
 */
const growth = 3;

/**
 * How many objects may be outside the bitmapped pack, in addition to a share of the total: such an object costs a clone three to four times
 * as much as one inside.
 */
const minLooseObjects = 300;
const minLooseShare = 0.04;

/** A larger repository is fully repacked less often, since that rewrites all of it. */
const smallRepositoryBytes = 256 * 1024 ** 2;
const maxLooseShare = 0.25;

/** A smaller repository is not repacked only to get layers: a fork copies it quickly. */
const minBytesForLayers = 1024 ** 2;

/** An update uploads the whole commit-graph, so it waits until so many objects are new that it costs each at most this many bytes. */
const graphBytesPerObject = 4096;
const minObjectsBehind = 100;

/**
 * Plans the next compaction step for a repository's packs. Undefined if none is needed. Without `mayRepack` (default true), plans only
 * merges. Pure.
 */
export function planCompaction(
  { packs, lacksLayers, commitGraph }: Pick<StoredVersion, "packs" | "lacksLayers" | "commitGraph">,
  { mayRepack } = { mayRepack: true },
): CompactionPlan | undefined {
  const loose = packs.slice(packs.findIndex(({ hasBitmap }) => hasBitmap) + 1);
  const sizeBytes = sum(packs, "sizeBytes");
  const hasGrown = sum(loose, "objectCount") > minLooseObjects + looseShare(sizeBytes) * sum(packs, "objectCount");
  if (mayRepack && (hasGrown || (lacksLayers && sizeBytes >= minBytesForLayers))) {
    // A full repack takes long with thousands of packs, so they are merged first.
    return loose.length > maxPacksToRepack ? { kind: "merge", packIds: ids(loose) } : { kind: "repack" };
  }
  if (loose.length > maxLoosePacks) return { kind: "merge", packIds: ids(smallestOf(loose)) };
  if (!mayRepack || !commitGraph) return undefined;
  const isBehind = commitGraph.objectsBehind >= Math.max(minObjectsBehind, commitGraph.sizeBytes / graphBytesPerObject);
  return isBehind || commitGraph.isUnverified ? { kind: "graph" } : undefined;
}

/** Whether a step reads the whole history. It may take long, and fails if any part of the history is damaged. */
export function readsHistory(plan: CompactionPlan | undefined): boolean {
  return plan?.kind === "repack" || plan?.kind === "graph";
}

const maxPacksToRepack = 256;

/** The share of a repository of this size that may be outside the bitmapped pack. */
function looseShare(sizeBytes: number): number {
  return Math.min(maxLooseShare, minLooseShare * Math.max(1, Math.sqrt(sizeBytes / smallRepositoryBytes)));
}

/** The smallest packs, up to where the next one is much larger than all of them together. */
function smallestOf(packs: readonly PackInfo[]): readonly PackInfo[] {
  const sorted = [...packs].sort((a, b) => a.objectCount - b.objectCount);
  let count = 0;
  let objects = 0;
  sorted.forEach((pack, i) => {
    if (i < 2 || pack.objectCount < growth * objects) count = i + 1;
    objects += pack.objectCount;
  });
  return sorted.slice(0, count);
}

function sum(packs: readonly PackInfo[], field: "objectCount" | "sizeBytes"): number {
  return packs.reduce((total, pack) => total + pack[field], 0);
}

function ids(packs: readonly PackInfo[]): readonly string[] {
  return packs.map(({ id }) => id);
}
