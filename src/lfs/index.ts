export type { NodeLinks } from "./batch.ts";
export { LfsService, type OpenLfsObject } from "./lfs-service.ts";
export type { OpenLfsStore } from "./lfs-store.ts";

export type { Pointer } from "./messages.ts";
export { poolLfsStores } from "./pool-lfs-store.ts";
export { standaloneLfsStores } from "./standalone-lfs-store.ts";
