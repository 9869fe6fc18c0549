export interface HeatOptions {
  /** A repository is hot if its average concurrent reads on one node exceed this. 0 disables it. Default 8. */
  readonly hotReads: number;
  /** Maximum owners of a hot repository. Default 8. */
  readonly maxReplicas: number;
}

/** What a node knows of one repository. */
export interface HeatStats {
  /** Average concurrent reads on this node. */
  readonly reads: number;
  /** The same for all repositories together. */
  readonly allReads: number;
  /** Number of owners now, and without heat. */
  readonly owners: number;
  readonly usualOwners: number;
  /** Number of nodes that could own it. */
  readonly nodes: number;
}

/** If all repositories are equally busy, more owners for each would not help. */
const minShare = 1 / 4;

/**
 * Returns the number of owners that a node wants for a repository because of its heat; 0 if the usual ones suffice. `wanted` is its
 * previous result. A hysteresis factor of two keeps a steady load from changing anything.
 */
export function wantedReplicas(wanted: number, stats: HeatStats, { hotReads, maxReplicas }: HeatOptions): number {
  const { reads, allReads, owners, usualOwners, nodes } = stats;
  if (hotReads === 0) return 0;
  // The owners share the reads evenly, so this is their total. Afterwards, each has half of `hotReads`.
  const enough = Math.min(Math.ceil((reads * owners) / (hotReads / 2)), maxReplicas, nodes);
  const isHot = reads > hotReads && reads >= allReads * minShare;
  const next = (isHot && enough > wanted) || enough * 2 <= wanted ? enough : wanted;
  return next > usualOwners ? next : 0;
}
