export type { NodeLinks } from "./batch.ts";
export { type LfsDeps, type LfsOptions, LfsService, type OpenLfsObject } from "./lfs-service.ts";
export type { LfsStore, OpenLfsStore } from "./lfs-store.ts";
export type { LockPage, LockQuery } from "./locks.ts";
export type { BatchResponse, LockMessage, Pointer } from "./messages.ts";
export { type PoolLfsStoresDeps, type PoolLfsStoresOptions, poolLfsStores } from "./pool-lfs-store.ts";
export { type StandaloneLfsStoresDeps, standaloneLfsStores } from "./standalone-lfs-store.ts";
