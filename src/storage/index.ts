export { openPublicObjects, type PublicObjects } from "./artifacts/public-objects.ts";
export type { RefTableFile, RefTableFiles } from "./artifacts/ref-table-files.ts";
export { hasManyRefTables } from "./artifacts/store-refs.ts";
export { BackedUpGeneration } from "./backup/backed-up-generation.ts";
export type { Backup } from "./backup/backup.ts";
export type { ChangeMark } from "./changes/change-marks.ts";
export { ChangeTracker } from "./changes/change-tracker.ts";
export { changedRepositories } from "./changes/changed-repositories.ts";
export { SweepMarks } from "./changes/sweep-marks.ts";
export { trackedStore } from "./changes/tracked-store.ts";
export type { LeasedGeneration } from "./commit/leased-reads.ts";
export type { PublishRequest, PublishResult } from "./commit/publish-request.ts";
export type { PackReplacement } from "./commit/replace-packs.ts";
export { admitCopy, provisionalWarning, type SourceMemory } from "./copy/admit-copy.ts";
export { activateStore, type CopyStoreOptions, copyStore } from "./copy/copy-store.ts";
export { fencedStore } from "./copy/fenced-store.ts";
export { openStoreReader } from "./copy/open-backup.ts";
export { type ClaimDeps, claimStore, readStoreIdentity, type StoreIdentity, type UnservedCopy } from "./copy/store-identity.ts";
export { WriteFence } from "./copy/write-fence.ts";
export type { HeldRefTable } from "./create-repository-storage.ts";
export {
  createRepositoryStorage,
  newestForClient,
  type RepositoryStorage,
  type RepositoryStorageDeps,
  type RepositoryStorageOptions,
} from "./create-repository-storage.ts";
export { type LeasePeers, ReadLeases, type Recall } from "./leases/read-leases.ts";
export type { PoolIncarnation } from "./lfs/lfs-keys.ts";
export { attachmentKey, lfsLocksPrefix, lfsObjectKey, lfsUploadsPrefix } from "./lfs/lfs-keys.ts";
export { LfsObjects } from "./lfs/lfs-objects.ts";
export type { HistoryEntry, UnreadableEntry } from "./lifecycle/history.ts";
export type { CreateOptions } from "./lifecycle/lifecycle.ts";
export { missingPacks, type RestorePlan } from "./lifecycle/restore-plan.ts";
export type { HeldArtifact, UsedPool } from "./purge/store-purge.ts";
export { ifDamaged } from "./records/damage-error.ts";
export { describePin, type FormatPin, formatOf, newestRecordFormat } from "./records/formats.ts";
export { type Artifact, artifactsOf, contentDigest, digestOfBytes, type Generation, type Lease, type Pack } from "./records/generation.ts";
export { canStoreCommitGraph, generationLimits } from "./records/generation-codec.ts";
export { type ArtifactExt, outboxPrefix, parseArtifactName, revokedTokensPrefix } from "./records/keys.ts";
export { coveredObjects, layerOf, objectsFromBase, packRoles, packsInRoles } from "./records/labels.ts";
export { type ChainRecord, maxNewChainRecordBytes, RecordChain } from "./records/record-chain.ts";
export { readClusterId, readOrCreateClusterId, readOrCreateUrlSecret, unopenedCopy } from "./records/recorded-id.ts";
export { parseRevocationKey, type Revocation, revocationOf } from "./records/revocation-key.ts";
export { isOptional } from "./repair/drop-optional.ts";
export {
  type CheckOptions,
  copiedFromBackup,
  type Findings,
  mergeFindings,
  notInBackup,
  problem,
  repairFromBackup,
} from "./repair/findings.ts";
export type { StoreRepair } from "./repair/store-repair.ts";
export { RepositoryScan, type ScannedRepository } from "./scan/repository-scan.ts";
