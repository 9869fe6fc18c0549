import { LRUCache } from "lru-cache";
import { entryLimit } from "../base/index.ts";
import { type CallRoutingOptions, defaultRoutingOptions, type KnownNodes, noNodes } from "./known-nodes.ts";
import type { KnownRing } from "./known-ring.ts";

interface Entry {
  readonly nodes: KnownNodes;
  readonly fingerprint: string;
}

/**
 * Knows which nodes to call for a repository: those listed in a redirect, else those computed from the ring. A cached redirect is valid
 * only for the ring it came from, and until one of its owners fails.
 */
export class OwnerCache {
  readonly #entries: LRUCache<string, Entry>;
  /** The ring fingerprint most recently reported by a node. */
  #fingerprint = "";
  #ring: KnownRing | undefined;

  constructor(maxEntries: number) {
    this.#entries = new LRUCache(entryLimit(maxEntries));
  }

  /** The ring most recently reported by a node; undefined if there is none. */
  get ring(): KnownRing | undefined {
    return this.#ring;
  }

  /** Replaces the ring, which invalidates redirects cached for other rings. */
  setRing(ring: KnownRing): void {
    this.#ring = ring;
    this.#fingerprint = ring.fingerprint;
  }

  /** The nodes to call for a repository, without suspects. */
  nodesFor(repository: string, options = defaultRoutingOptions): KnownNodes {
    const entry = this.#entries.get(keyOf(repository, options));
    const nodes = this.#ring?.nodesFor(repository, options) ?? noNodes;
    // While a change propagates, the redirecting node and the watched node may report different rings.
    if (entry?.fingerprint === this.#fingerprint || (entry && entry.fingerprint === this.#ring?.fingerprint))
      return {
        ...entry.nodes,
        owners: entry.nodes.owners.filter(({ address }) => !this.#ring?.isSuspect(address)),
        fallbacks: [...nodes.owners.map(({ address }) => address), ...nodes.fallbacks],
      };
    this.#entries.delete(keyOf(repository, options));
    return nodes;
  }

  set(repository: string, nodes: KnownNodes, fingerprint: string, options = defaultRoutingOptions): void {
    // The owners may differ in the new ring. `nodesFor` drops each outdated entry when it reads it.
    this.#fingerprint = fingerprint;
    this.#entries.set(keyOf(repository, options), { nodes, fingerprint });
  }

  invalidate(repository: string, options = defaultRoutingOptions): void {
    this.#entries.delete(keyOf(repository, options));
  }
}

function keyOf(repository: string, { zone, replicas }: CallRoutingOptions): string {
  return zone === "" && replicas === 0 ? repository : `${repository}\0${zone}\0${replicas}`;
}
