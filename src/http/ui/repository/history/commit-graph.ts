/** What the graph needs to know about a commit. */
export interface GraphCommit {
  readonly oid: string;
  readonly parents: readonly string[];
}

/** A commit's row in the graph. Lanes are columns, numbered from 0. */
export interface GraphRow {
  readonly lane: number;
  /** The lanes whose lines come from newer commits and end here. */
  readonly above: readonly number[];
  /** The lanes whose lines continue to the commit's parents. */
  readonly below: readonly number[];
  /** The lanes whose lines pass by. */
  readonly beside: readonly number[];
}

/** Draws the lines between commits, row by row, the newest commit first. */
export class CommitGraph {
  /** The commit to which the line of each lane leads. */
  readonly #lanes: (string | undefined)[] = [];
  readonly #placed = new Set<string>();

  add({ oid, parents }: GraphCommit): GraphRow {
    this.#placed.add(oid);
    const above = this.#lanes.flatMap((next, at) => (next === oid ? [at] : []));
    for (const at of above) this.#lanes[at] = undefined;
    const beside = this.#lanes.flatMap((next, at) => (next === undefined ? [] : [at]));
    const lane = above[0] ?? this.#freeLane();
    const below = new Set<number>();
    for (const parent of parents) {
      // With clock skew, a parent can come before its child.
      if (this.#placed.has(parent)) continue;
      const existing = below.size === 0 ? -1 : this.#lanes.indexOf(parent);
      const at = existing !== -1 ? existing : below.size === 0 ? lane : this.#freeLane();
      this.#lanes[at] = parent;
      below.add(at);
    }
    return { lane, above, below: [...below], beside };
  }

  #freeLane(): number {
    const free = this.#lanes.indexOf(undefined);
    return free === -1 ? this.#lanes.length : free;
  }
}
