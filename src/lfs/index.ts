export type { NodeLinks } from "./batch.ts";
export { type LfsDeps, type LfsOptions, LfsService, type OpenLfsObject } from "./large-file-service.ts";
export type { LockPage, LockQuery } from "./locks.ts";
export type { BatchResponse, LockMessage, Pointer } from "./messages.ts";
export { type StandaloneLfsStoresDeps, standaloneLfsStores } from "./plain-shelf.ts";
export { type PoolLfsStoresDeps, type PoolLfsStoresOptions, poolLfsStores } from "./pool-shelf.ts";
export type { LfsStore, OpenLfsStore } from "./shelf.ts";
