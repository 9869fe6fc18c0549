export { HooksRefused } from "../hooks/index.ts";
export { AuditedRepositories } from "./audited-repositories.ts";
export { createFromBundle, fetchBundle } from "./bundles.ts";
export { createRepositorySource } from "./clustered/catalog-entry.ts";
export {
  ClusteredRepositories,
  type ClusteredRepositoriesDeps,
} from "./clustered/clustered-repositories.ts";
export { ClusteredHousekeeping } from "./clustered/compaction/clustered-housekeeping.ts";
export { LinkedPacks } from "./clustered/linked-packs.ts";
export { SharedFetches, type SharedFetchesOptions } from "./clustered/read/fetches/shared-fetches.ts";
export { findRecentlyUsed, type IsWanted, type RecentlyUsedDeps } from "./clustered/recently-used.ts";
export { type CopyHolder, recordsLostToStore } from "./clustered/repair/copy-holders.ts";
export { type HookFile, maxHookBytes, maxHookFiles } from "./custom-hooks/custom-hooks.ts";
export { filesBelow, totalBytes } from "./files-below.ts";
export type { CheckResult, Generations, PlacementChange, RepositoryChange, RestoreResult } from "./generations.ts";
export { createGitSessions, type GitSessions } from "./git-sessions.ts";
export type { PackInfo, RepackOptions, RepositoryHousekeeping, StoredVersion } from "./housekeeping.ts";
export { isObjectPool } from "./object-pools.ts";
export { openForRead, openForWrite } from "./open-for-caller.ts";
export { createFromRemote, fetchRemote } from "./remote-imports.ts";
export { contentOf, createReplica, type Replica, type ReplicaTarget, replicate } from "./replicate.ts";
export type { CreateOptions, ForkOptions, Repositories, RepositoryCheck, RepositoryWrite } from "./repositories.ts";
export type { RepositoryInfo, RepositoryVersion } from "./repository-version.ts";
export { rewriteHistory } from "./rewrite-history.ts";
export { createSmartHttp, type SmartHttp, type SmartHttpRequest } from "./smart-http.ts";
export { StandaloneRepositories } from "./standalone/standalone-repositories.ts";
export { importRefs } from "./write/import-refs.ts";
export { type PushRefOptions, pushRef } from "./write/push-ref.ts";
export { RefRefused } from "./write/ref-refused.ts";
export { writeRef } from "./write/write-ref.ts";
export { type WantedRef, writeRefs } from "./write/write-refs.ts";
