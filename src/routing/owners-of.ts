import type { Placement, RepositoryName } from "../base/index.ts";
import { placedOwners, type Ring, type ScoredSite, type Site } from "../ring/index.ts";

/** The owners of a repository with the scores that determine their order. For display. */
interface ExplainedOwners {
  readonly keyHash: bigint;
  /** In order of preference. */
  readonly owners: readonly ScoredSite[];
  /** The desired number of owners. There may be fewer. */
  readonly replicas: number;
  /** The desired number of owners while the repository is not hot. */
  readonly usualReplicas: number;
}

/** Returns the ring key of a repository. */
export function ringKey(storageName: string, relativePath: string): string {
  return `${storageName}\0${relativePath}`;
}

/** The nodes that own a repository, in order of preference: the first takes the writes. All nodes with the same ring and placement agree. */
export function ownersOf(ring: Ring, { storageName, relativePath }: RepositoryName, placement?: Placement): Site[] {
  return placedOwners(ring, ringKey(storageName, relativePath), placement);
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
