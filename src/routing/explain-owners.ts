import type { Placement, RepositoryName } from "../base/index.ts";
import type { Ring, ScoredSite } from "../ring/index.ts";
import { ownersOf, ringKey } from "./owners-of.ts";

/** The owners of a repository with the scores that determine their order. For display. */
export interface ExplainedOwners {
  readonly keyHash: bigint;
  /** In order of preference. */
  readonly owners: readonly ScoredSite[];
  /** The desired number of owners. There may be fewer. */
  readonly replicas: number;
  /** The desired number of owners while the repository is not hot. */
  readonly usualReplicas: number;
}

/** Explains which nodes own a repository. The repository need not exist. */
export function explainOwners(ring: Ring, name: RepositoryName, placement: Placement): ExplainedOwners {
  const { keyHash, owners: ranked } = ring.explain(ringKey(name.storageName, name.relativePath), ring.sites.length);
  const scores = new Map(ranked.map((site) => [site.name, site]));
  const usualReplicas = placement.replicas || ring.replicas;
  return {
    keyHash,
    owners: ownersOf(ring, name, placement).flatMap((site) => scores.get(site.name) ?? []),
    replicas: Math.max(usualReplicas, placement.hotReplicas),
    usualReplicas,
  };
}
