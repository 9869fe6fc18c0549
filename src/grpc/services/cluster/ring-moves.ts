import type { RepositoryInfo } from "../../../repository/index.ts";
import { type MemberView, ownersOf } from "../../../routing/index.ts";
import type { ServicesDeps } from "../services-deps.ts";

type Ring = MemberView["ring"];

/** A repository that changes its owners. */
export interface Move {
  readonly relativePath: string;
  readonly sizeBytes: number;
  /** Names of the nodes that no longer own it. */
  readonly from: readonly string[];
  /** Names of its new owners. */
  readonly to: readonly string[];
}

/** The effect of a ring change on one node. */
export interface NodeMoves {
  readonly name: string;
  /** 0 if it owns nothing after the change. */
  readonly weight: number;
  repositoriesBefore: number;
  repositoriesAfter: number;
  gainedRepositories: number;
  gainedBytes: number;
  lostRepositories: number;
  lostBytes: number;
}

/** Counts the repositories and bytes that move when the ring changes. */
export class RingMoves {
  readonly #storageName: string;
  readonly #placementOf: ServicesDeps["placementOf"];
  readonly #current: Ring;
  readonly #next: Ring;
  readonly #nodes: ReadonlyMap<string, NodeMoves>;
  repositories = 0;
  movedRepositories = 0;
  movedBytes = 0;

  constructor(storageName: string, placementOf: ServicesDeps["placementOf"], current: Ring, next: Ring) {
    this.#storageName = storageName;
    this.#placementOf = placementOf;
    this.#current = current;
    this.#next = next;
    const weights = new Map(next.sites.map(({ name, weight }) => [name, weight]));
    const names = [...new Set([...current.sites, ...next.sites].map(({ name }) => name))].sort();
    this.#nodes = new Map(names.map((name) => [name, emptyNodeMoves(name, weights.get(name) ?? 0)]));
  }

  /** Sorted by name. */
  get nodes(): readonly NodeMoves[] {
    return [...this.#nodes.values()];
  }

  /** Counts a repository. Returns how it moves; undefined if it stays where it is. */
  add(repository: RepositoryInfo): Move | undefined {
    const { path: relativePath, sizeBytes } = repository;
    const before = this.#ownersIn(this.#current, repository);
    const after = this.#ownersIn(this.#next, repository);
    const from = before.filter((name) => !after.includes(name));
    const to = after.filter((name) => !before.includes(name));
    this.repositories++;
    this.#count(before, (node) => node.repositoriesBefore++);
    this.#count(after, (node) => node.repositoriesAfter++);
    if (from.length + to.length === 0) return undefined;
    this.movedRepositories++;
    this.movedBytes += sizeBytes * to.length;
    this.#count(from, (node) => {
      node.lostRepositories++;
      node.lostBytes += sizeBytes;
    });
    this.#count(to, (node) => {
      node.gainedRepositories++;
      node.gainedBytes += sizeBytes;
    });
    return { relativePath, sizeBytes, from, to };
  }

  #ownersIn(ring: Ring, { path }: RepositoryInfo): string[] {
    return ownersOf(ring, { storageName: this.#storageName, relativePath: path }, this.#placementOf(path)).map(({ name }) => name);
  }

  #count(names: readonly string[], change: (node: NodeMoves) => void): void {
    for (const name of names) {
      const node = this.#nodes.get(name);
      if (node) change(node);
    }
  }
}

function emptyNodeMoves(name: string, weight: number): NodeMoves {
  return {
    name,
    weight,
    repositoriesBefore: 0,
    repositoriesAfter: 0,
    gainedRepositories: 0,
    gainedBytes: 0,
    lostRepositories: 0,
    lostBytes: 0,
  };
}
