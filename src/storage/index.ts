export { digestOfBytes } from "./artifacts/digest-of-bytes.ts";
export { openPublicObjects, type PublicObject, type PublicObjects } from "./artifacts/public-objects.ts";
export { hasManyRefTables } from "./artifacts/store-refs.ts";
export type { CollectResult } from "./collect/collect-result.ts";
export type { PackReplacement } from "./commit/replace-packs.ts";
export {
  createRepositoryStorage,
  defaultRepositoryStorageOptions,
  type ProbedRepositoryStorage,
  type RepositoryStorageDeps,
  type RepositoryStorageOptions,
} from "./create-repository-storage.ts";
export { FilesystemStore, openFilesystemStore } from "./drivers/filesystem.ts";
export { digestOfObject } from "./lfs/digest-of-object.ts";
export type { PoolIncarnation } from "./lfs/lfs-keys.ts";
export { lfsLocksPrefix, lfsObjectKey, lfsUploadsPrefix } from "./lfs/lfs-keys.ts";
export { LfsObjects } from "./lfs/lfs-objects.ts";
export type { ForkRequest } from "./lifecycle/fork.ts";
export type { RestoreRequest } from "./lifecycle/restore.ts";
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
export type { HeldArtifact, UsedPool } from "./purge/store-purge.ts";
export { attachmentKey } from "./records/attachment-key.ts";
export type { Artifact, Change, Generation, Pack } from "./records/generation.ts";
export { artifactsOf } from "./records/generation-artifacts.ts";
export { newestRecordFormat } from "./records/generation-codec.ts";
export type { HistoryEntry, HistoryRequest, UnreadableEntry } from "./records/history.ts";
export { type ArtifactExt, type ArtifactNameParts, outboxPrefix, parseArtifactName } from "./records/keys.ts";
export { type ChainRecord, RecordChain } from "./records/record-chain.ts";
export { readClusterId, readOrCreateClusterId } from "./records/recorded-id.ts";
export { isOptional } from "./repair/drop-optional.ts";
export { type Findings, mergeFindings } from "./repair/findings.ts";
export type { CheckOptions, StoreRepair } from "./repair/store-repair.ts";
export type {
  CollectRequest,
  CreateOptions,
  PublishRequest,
  PublishResult,
  RepositoryStorage,
  StorageHousekeeping,
  StoreHealth,
} from "./repository-storage.ts";
export { RepositoryScan, type ScannedRepository } from "./scan/repository-scan.ts";
