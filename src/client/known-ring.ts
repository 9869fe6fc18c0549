import { defaultPlacement, grpcUrl } from "../base/index.ts";
import type { WatchRingResponse__Output } from "../proto/gen/gitaly_gossip/v1/WatchRingResponse.ts";
import { placedOwners, Ring, type Site } from "../ring/index.ts";
import { type Address, parseAdvertisedAddress } from "./address.ts";
import { type CallRoutingOptions, defaultRoutingOptions, type KnownNodes, noNodes } from "./known-nodes.ts";

/** How many nodes besides the owners a call may try. */
const maxFallbacks = 3;
/** Nodes reject longer paths, so they have no owners. */
const maxKeyLength = 2000;

/** The ring as a node has described it. The client computes owners from it like the nodes do. */
export class KnownRing {
  readonly fingerprint: string;
  /** Undefined if the nodes compute owners differently from this client. */
  readonly #ring: Ring | undefined;
  /** The addresses of the ready sites, by name. */
  readonly #addresses: ReadonlyMap<string, Address>;
  /** The URLs of the sites that may be down. */
  readonly #suspects = new Set<string>();

  constructor({ ringFingerprint, replicas, hashSeed, sites }: WatchRingResponse__Output) {
    this.fingerprint = ringFingerprint;
    const ring = new Ring(sites, { replicas: Math.max(1, replicas), seed: BigInt(hashSeed) });
    this.#ring = ring.fingerprint === ringFingerprint ? ring : undefined;
    const addresses = new Map<string, Address>();
    for (const { name, status, grpcAddress, grpcTls } of sites) {
      const address = parseAdvertisedAddress(grpcUrl(grpcAddress, grpcTls));
      if (address && status === "ready") addresses.set(name, address);
      else if (address) this.#suspects.add(address.url);
    }
    this.#addresses = addresses;
  }

  /** The ready nodes, unordered. */
  get nodes(): Address[] {
    return [...this.#addresses.values()];
  }

  /** Whether the node at this address may be down. */
  isSuspect({ url }: Address): boolean {
    return this.#suspects.has(url);
  }

  /**
   * The owners of a repository, and the nodes that would own it without them. Omits suspects. A repository may have a custom placement,
   * which the client learns from redirects.
   */
  nodesFor(repository: string, options: CallRoutingOptions = defaultRoutingOptions): KnownNodes {
    if (!this.#ring || repository.length > maxKeyLength) return noNodes;
    const replicas = options.replicas || this.#ring.replicas;
    const sites = placedOwners(this.#ring, repository, { ...defaultPlacement, replicas: replicas + maxFallbacks, zone: options.zone });
    const readyOf = (candidates: readonly Site[]) =>
      candidates.flatMap(({ name, zone = "" }) => {
        const address = this.#addresses.get(name);
        return address ? [{ address, zone }] : [];
      });
    const owners = sites.slice(0, replicas);
    return {
      owners: readyOf(owners),
      ownerCount: owners.length,
      fallbacks: readyOf(sites.slice(replicas)).map(({ address }) => address),
    };
  }
}
