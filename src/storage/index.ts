export { attachmentKey } from "./attachment-key.ts";
export type { CollectResult } from "./collect/collected.ts";
export {
  createRepositoryStorage,
  defaultRepositoryStorageOptions,
  type ProbedRepositoryStorage,
  type RepositoryStorageDeps,
  type RepositoryStorageOptions,
} from "./create-repository-storage.ts";
export { digestOfBytes } from "./digest-of-bytes.ts";
export { FilesystemStore, openFilesystemStore } from "./filesystem.ts";
export type { ForkRequest } from "./fork.ts";
export type { Artifact, Change, Generation, Pack } from "./generation.ts";
export { artifactsOf } from "./generation-artifacts.ts";
export { newestRecordFormat } from "./generation-codec.ts";
export type { HistoryEntry, HistoryRequest, UnreadableEntry } from "./history.ts";
export { type ArtifactExt, type ArtifactNameParts, outboxPrefix, parseArtifactName } from "./keys.ts";
export { digestOfObject } from "./large-files/digest-of-object.ts";
export type { PoolIncarnation } from "./large-files/large-file-keys.ts";
export { lfsLocksPrefix, lfsObjectKey, lfsUploadsPrefix } from "./large-files/large-file-keys.ts";
export { LfsObjects } from "./large-files/large-files.ts";
export { defaultManagedStoreOptions, type ManagedStoreOptions } from "./managed/managed-store.ts";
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
  UploadContent,
} from "./object-store.ts";
export { type OpenObjectStoreDeps, openForeignBucket, openObjectStore, redactStoreUrl } from "./open-object-store.ts";
export { type ProbeDeps, type ProbeOptions, probeStore } from "./probe.ts";
export { openPublicObjects, type PublicObject, type PublicObjects } from "./public-objects.ts";
export type { HeldArtifact, UsedPool } from "./purge/store-purge.ts";
export { type ChainRecord, RecordChain } from "./record-chain.ts";
export { readClusterId, readOrCreateClusterId } from "./recorded-id.ts";
export { isOptional } from "./repair/drop-optional.ts";
export { type Findings, mergeFindings } from "./repair/findings.ts";
export type { CheckOptions, StoreRepair } from "./repair/store-repair.ts";
export type { PackReplacement } from "./replace-packs.ts";
export { RepositoryScan, type ScannedRepository } from "./repository-scan.ts";
export type {
  CollectRequest,
  CreateOptions,
  PublishRequest,
  PublishResult,
  RepositoryStorage,
  StorageHousekeeping,
  StoreHealth,
} from "./repository-storage.ts";
export type { RestoreRequest } from "./restore.ts";
export { hasManyRefTables } from "./store-refs.ts";
