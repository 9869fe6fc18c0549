import { LRUCache } from "lru-cache";
import type { RefView } from "../../refs/index.ts";

/** The memory for all large listings of the process, and so the size of the largest one that is cached. */
export const maxListingBytes: number = 32 * 1024 ** 2;
/** A listing up to this size lives as long as its refs. */
const maxSmallBytes = 64 * 1024;
/** Bounded, because clients can choose the keys. */
const maxListingsPerView = 8;

type Listing = readonly Buffer[];

const listings = new WeakMap<RefView, Map<string, Listing>>();
/** Removes each large listing from its view. */
const large = new LRUCache<Listing, () => void>({ maxSize: maxListingBytes, dispose: (remove) => remove() });

/** The response that was built from these refs under `key`, if it is still cached. */
export function cachedListing(refs: RefView, key: string): Listing | undefined {
  const listing = listings.get(refs)?.get(key);
  if (listing) large.get(listing);
  return listing;
}

/** Caches a response that depends only on `refs` and `key`. */
export function cacheListing(refs: RefView, key: string, listing: Listing): void {
  const size = listing.reduce((sum, { length }) => sum + length, 0);
  const ofView = listings.get(refs) ?? new Map<string, Listing>();
  if (size > maxListingBytes || ofView.has(key)) return;
  listings.set(refs, ofView);
  for (const [oldestKey, oldest] of ofView) {
    if (ofView.size < maxListingsPerView) break;
    ofView.delete(oldestKey);
    large.delete(oldest);
  }
  ofView.set(key, listing);
  if (size > maxSmallBytes) large.set(listing, () => void ofView.delete(key), { size });
}
