import type { Clock, Random } from "../base/index.ts";
import { readerFirst } from "../ring/index.ts";
import type { MemberInfo } from "./member-view.ts";

export interface ReadSpreadDeps {
  readonly clock: Clock;
  readonly random: Random;
}

/** Half-life of a node's read count. */
const halfLifeMs = 10_000;
/** The counts are cleared at this many nodes, to drop those that are long gone. */
const maxNodes = 1000;

interface ReadCount {
  readonly reads: number;
  readonly atMs: number;
}

/** Balances the reads that this node redirects or relays across the owners of their repositories. */
export class ReadSpread {
  readonly #deps: ReadSpreadDeps;
  readonly #readCounts = new Map<string, ReadCount>();

  constructor(deps: ReadSpreadDeps) {
    this.#deps = deps;
  }

  /**
   * Puts the owner that should take the next read first, and counts that read for it. Reads are spread by weight, and a fully loaded node
   * gets a third of an idle one's share.
   */
  order(owners: readonly MemberInfo[], zone: string): readonly MemberInfo[] {
    const nowMs = this.#deps.clock.monotonic();
    const readsOf = (name: string) => {
      const { reads, atMs } = this.#readCounts.get(name) ?? { reads: 0, atMs: nowMs };
      return reads * 2 ** ((atMs - nowMs) / halfLifeMs);
    };
    const ordered = readerFirst(
      owners,
      zone,
      ({ name, weight, loadPercent = 0 }) => ((readsOf(name) + 1) * (1 + loadPercent / 50)) / weight,
      this.#deps.random,
    );
    const [first] = ordered;
    if (first && owners.length > 1) {
      if (this.#readCounts.size >= maxNodes) this.#readCounts.clear();
      this.#readCounts.set(first.name, { reads: readsOf(first.name) + 1, atMs: nowMs });
    }
    return ordered;
  }
}
