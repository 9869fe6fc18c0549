import type { RedirectError__Output } from "../proto/gen/gitaly_gossip/v1/RedirectError.ts";
import { type Address, parseAdvertisedAddress } from "./address.ts";

/** An owner of a repository. */
interface KnownOwner {
  readonly address: Address;
  readonly zone: string;
}

/** The nodes that a client knows for a repository. */
export interface KnownNodes {
  /** The first takes the writes. */
  readonly owners: readonly KnownOwner[];
  /** Number of owners, including unresponsive ones. */
  readonly ownerCount: number;
  /** Nodes to try if no owner responds, best first. */
  readonly fallbacks: readonly Address[];
}

/** Per-call overrides of the default routing. Calls with different options may have different owners. */
export interface CallRoutingOptions {
  /** The caller's zone; "" for none. */
  readonly zone: string;
  /** Number of owners; 0 for the repository's own number. */
  readonly replicas: number;
}

export const defaultRoutingOptions: CallRoutingOptions = { zone: "", replicas: 0 };

export const noNodes: KnownNodes = { owners: [], ownerCount: 0, fallbacks: [] };

const maxOwners = 32;

/** All owners that a redirect lists, including the node that sent it. */
export function ownersIn({ owners, self }: RedirectError__Output): KnownNodes {
  const all = [...owners, ...(self ? [self] : [])].slice(0, maxOwners);
  // Nodes of older versions send no rank (`place`), but list the owners in rank order.
  const inOrder = all.map((owner, i) => ({ ...owner, place: owner.place || i + 1 })).sort((a, b) => a.place - b.place);
  const known = inOrder.flatMap(({ address, zone }) => {
    const parsed = parseAdvertisedAddress(address);
    return parsed ? [{ address: parsed, zone }] : [];
  });
  return { owners: known, ownerCount: all.length, fallbacks: [] };
}
