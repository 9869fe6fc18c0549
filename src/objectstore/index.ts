export { describeClockSkew } from "./common/clock-skew.ts";
export { findObject, inBatches, listAll, listPages } from "./common/listing.ts";
export type {
  ByteRange,
  CreateResult,
  DirectAccess,
  ListedObject,
  ListPage,
  ListRequest,
  ObjectStore,
  ObjectStream,
  PutBody,
  SignedRequest,
} from "./common/object-store.ts";
export { clusterIdKey, isStoreKey, withoutFanOut } from "./common/object-store.ts";
export { digestOfObject } from "./digest-of-object.ts";
export { FilesystemStore, openFilesystemStore } from "./filesystem/filesystem-store.ts";
export { fannedOutKey, fanOutSuffix, isSlotLike } from "./filesystem/layout.ts";
export type { ManagedStoreOptions } from "./managed/managed-store.ts";
export { defaultManagedStoreOptions } from "./managed/managed-store.ts";
export type { OpenObjectStoreDeps } from "./open-object-store.ts";
export { openForeignBucket, openObjectStore, redactStoreUrl } from "./open-object-store.ts";
export type { SelfTestOptions, StoreHealth } from "./self-test.ts";
export { selfTestStore } from "./self-test.ts";
export { readStoreTime } from "./store-time.ts";
