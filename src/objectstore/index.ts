export { checkSignedUrl } from "./check-signed-url.ts";
export { isObjectTooLarge } from "./common/bucket-reads.ts";
export { describeClockSkew } from "./common/clock-skew.ts";
export { findObject, inBatches, listAll, listPages } from "./common/listing.ts";
export {
  type ByteRange,
  type CreateResult,
  clusterIdKey,
  type DirectAccess,
  isStoreKey,
  type ListedObject,
  type ListPage,
  type ListRequest,
  type ObjectStore,
  type ObjectStream,
  type PutBody,
  type SignedRequest,
  type StoreDeps,
  withoutFanOut,
} from "./common/object-store.ts";
export type { Environment } from "./common/store-proxy.ts";
export { storeView } from "./common/store-view.ts";
export { digestOfObject } from "./digest-of-object.ts";
export { FilesystemStore, openFilesystemStore } from "./filesystem/filesystem-store.ts";
export { fannedOutKey, fanOutSuffix, isSlotLike } from "./filesystem/layout.ts";
export { defaultManagedStoreOptions, type ManagedStoreOptions } from "./managed/managed-store.ts";
export { type OpenObjectStoreDeps, openForeignBucket, openObjectStore, redactStoreUrl } from "./open-object-store.ts";
export { type SelfTestOptions, type StoreHealth, selfTestStore } from "./self-test.ts";
export { isSigningFailure, publicEndpointProblem, SigningWatch } from "./signing-watch.ts";
export { readStoreTime } from "./store-time.ts";
