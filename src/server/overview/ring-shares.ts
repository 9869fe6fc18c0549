import { ownerShares, type Ring, type Site } from "../../ring/index.ts";
import { ringWith } from "../../routing/index.ts";

/** The fraction of all repositories that each node of one ring owns. Computed once, because that is slow for a large ring. */
export class RingShares {
  readonly #ring: Ring;
  /** By the names of the nodes, from 0 to 1. */
  readonly shares: ReadonlyMap<string, number>;
  readonly #nextShares = new Map<string, number>();

  constructor(ring: Ring) {
    this.#ring = ring;
    this.shares = ownerShares(ring);
  }

  /** Whether the shares are also those of `ring`. Each change of a member makes a new ring, and most have the same sites as before. */
  isFor({ fingerprint, sites }: Ring): boolean {
    const { fingerprint: own, sites: known } = this.#ring;
    return fingerprint === own && sites.every(({ zone }, i) => zone === known[i]?.zone);
  }

  /**
   * The fraction that an additional node will own once it has joined the ring. Nodes with the same weight and zone get the same fraction.
   */
  nextShare(site: Site): number {
    const kind = `${site.weight} ${site.zone ?? ""}`;
    const share = this.#nextShares.get(kind) ?? ownerShares(ringWith(this.#ring, site)).get(site.name) ?? 0;
    this.#nextShares.set(kind, share);
    return share;
  }
}
