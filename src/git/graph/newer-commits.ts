import type { Steps } from "../../base/index.ts";
import type { CommitGraph, GraphLayer } from "./commit-graph.ts";

/** What a graph needs to know about a commit. */
export interface CommitLinks {
  readonly treeOid: string;
  readonly parents: readonly string[];
}

interface NewerCommit {
  readonly oid: string;
  readonly treeOid: string;
  readonly parents: readonly number[];
  readonly level: number;
}

/** The top layer of a graph: commits that are in no commit-graph file yet. They have no filters. */
export class NewerCommits implements GraphLayer {
  readonly #commits: NewerCommit[] = [];
  readonly #indexes = new Map<string, number>();

  /** `links` has every parent of its commits that `below` lacks. */
  static *above(below: CommitGraph, links: ReadonlyMap<string, CommitLinks>): Steps<NewerCommits> {
    const layer = new NewerCommits();
    const levelAt = (position: number) => (position < below.size ? below.level(position) : layer.level(position - below.size));
    const positionOf = (oid: string) => (links.has(oid) ? below.size + (layer.indexOf(oid) as number) : (below.positionOf(oid) as number));
    // A commit stays on the stack until its parents are in the layer.
    const stack = [...links.keys()];
    for (let oid = stack.at(-1); oid !== undefined; oid = stack.at(-1)) {
      const { treeOid, parents } = links.get(oid) as CommitLinks;
      const missing = parents.filter((parent) => links.has(parent) && !layer.#indexes.has(parent));
      for (const parent of missing) stack.push(parent);
      yield 1;
      if (missing.length > 0) continue;
      stack.pop();
      if (layer.#indexes.has(oid)) continue;
      const positions = parents.map(positionOf);
      const level = 1 + positions.reduce((highest, position) => Math.max(highest, levelAt(position)), 0);
      layer.#indexes.set(oid, layer.#commits.push({ oid, treeOid, parents: positions, level }) - 1);
    }
    return layer;
  }

  get size(): number {
    return this.#commits.length;
  }

  indexOf(oid: string): number | undefined {
    return this.#indexes.get(oid);
  }

  oid(index: number): string {
    return this.#at(index).oid;
  }

  treeOid(index: number): string {
    return this.#at(index).treeOid;
  }

  parent(index: number, nth: number): number | undefined {
    return this.#at(index).parents[nth];
  }

  level(index: number): number {
    return this.#at(index).level;
  }

  mayChange(): boolean {
    return true;
  }

  #at(index: number): NewerCommit {
    return this.#commits[index] as NewerCommit;
  }
}
