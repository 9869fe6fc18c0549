export { ownerShares } from "./owner-shares.ts";
export { placedOwners, readerFirst } from "./placed-owners.ts";
export { Ring, type RingOptions, ringHashVersion, type ScoredSite, type Site } from "./ring.ts";
export { xxh3 } from "./xxh3.ts";
