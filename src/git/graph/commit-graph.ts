import type { PathKey } from "./path-key.ts";

/** Some commits of a graph. Its methods take an index into the layer, but parents are positions in the whole graph. */
export interface GraphLayer {
  readonly size: number;
  indexOf(oid: string): number | undefined;
  oid(index: number): string;
  treeOid(index: number): string;
  /** The parent number `nth`, from 0. Undefined if the commit has no more. */
  parent(index: number, nth: number): number | undefined;
  level(index: number): number;
  mayChange(index: number, path: PathKey): boolean;
}

/** Commits with their whole history, addressed by positions from 0 to `size`. It is a stack of layers, whose parents are never above them. */
export class CommitGraph {
  readonly size: number;
  readonly #top: GraphLayer | undefined;
  readonly #below: CommitGraph | undefined;
  /** The position of the top layer's first commit. */
  readonly #start: number;

  /** Without arguments, the graph is empty. */
  constructor(below?: CommitGraph, top?: GraphLayer) {
    this.#below = below;
    this.#top = top;
    this.#start = below?.size ?? 0;
    this.size = this.#start + (top?.size ?? 0);
  }

  positionOf(oid: string): number | undefined {
    const index = this.#top?.indexOf(oid);
    return index === undefined ? this.#below?.positionOf(oid) : this.#start + index;
  }

  oid(position: number): string {
    const part = this.#partWith(position);
    return part.#layer.oid(position - part.#start);
  }

  treeOid(position: number): string {
    const part = this.#partWith(position);
    return part.#layer.treeOid(position - part.#start);
  }

  /** The parent number `nth`, from 0. Undefined if the commit has no more. */
  parent(position: number, nth: number): number | undefined {
    const part = this.#partWith(position);
    return part.#layer.parent(position - part.#start, nth);
  }

  parents(position: number): readonly number[] {
    const parents: number[] = [];
    for (let next = this.parent(position, 0); next !== undefined; next = this.parent(position, parents.length)) parents.push(next);
    return parents;
  }

  /** The topological level, which is higher than that of each parent. */
  level(position: number): number {
    const part = this.#partWith(position);
    return part.#layer.level(position - part.#start);
  }

  /** False only if the commit and its first parent have the same files at `path`. */
  mayChange(position: number, path: PathKey): boolean {
    const part = this.#partWith(position);
    return part.#layer.mayChange(position - part.#start, path);
  }

  get #layer(): GraphLayer {
    return this.#top as GraphLayer;
  }

  #partWith(position: number): CommitGraph {
    let part: CommitGraph = this;
    while (position < part.#start) part = part.#below as CommitGraph;
    return part;
  }
}
