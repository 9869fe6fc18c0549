import type { ServiceHandlers } from "../../server/index.ts";
import type { ServicesDeps } from "../services-deps.ts";
import { backupRepository } from "./backup-repository.ts";
import { calculateChecksum } from "./calculate-checksum.ts";
import { createBundle } from "./create-bundle.ts";
import { createBundleFromRefList } from "./create-bundle-from-ref-list.ts";
import { createFork } from "./create-fork.ts";
import { createRepository } from "./create-repository.ts";
import { createRepositoryFromBundle } from "./create-repository-from-bundle.ts";
import { createRepositoryFromUrl } from "./create-repository-from-url.ts";
import { fetchBundle } from "./fetch-bundle.ts";
import { fetchRemote } from "./fetch-remote.ts";
import { fetchSourceBranch } from "./fetch-source-branch.ts";
import { findLicense } from "./find-license.ts";
import { findMergeBase } from "./find-merge-base.ts";
import { fsck } from "./fsck.ts";
import { getArchive } from "./get-archive.ts";
import { getConfig } from "./get-config.ts";
import { getCustomHooks } from "./get-custom-hooks.ts";
import { getFileAttributes } from "./get-file-attributes.ts";
import { getInfoAttributes } from "./get-info-attributes.ts";
import { getObjectDirectorySize } from "./get-object-directory-size.ts";
import { getRawChanges } from "./get-raw-changes.ts";
import { getSnapshot } from "./get-snapshot.ts";
import { hasLocalBranches } from "./has-local-branches.ts";
import { objectFormat } from "./object-format.ts";
import { optimizeRepository } from "./optimize-repository.ts";
import { pruneUnreachableObjects } from "./prune-unreachable-objects.ts";
import { removeRepository } from "./remove-repository.ts";
import { replicateRepository } from "./replicate-repository.ts";
import { repositoryExists } from "./repository-exists.ts";
import { repositoryInfo } from "./repository-info.ts";
import { repositorySize } from "./repository-size.ts";
import { restoreRepository } from "./restore-repository.ts";
import { searchFilesByContent } from "./search-files-by-content.ts";
import { searchFilesByName } from "./search-files-by-name.ts";
import { setCustomHooks } from "./set-custom-hooks.ts";
import { writeRef } from "./write-ref.ts";

/** The calls of gitaly.RepositoryService. */
export function repositoryService(deps: ServicesDeps): ServiceHandlers {
  return {
    CreateRepository: createRepository(deps),
    RepositoryExists: repositoryExists(deps),
    RemoveRepository: removeRepository(deps),
    CreateFork: createFork(deps),
    FindMergeBase: findMergeBase(deps),
    RepositorySize: repositorySize(deps),
    GetArchive: getArchive(deps),
    ObjectFormat: objectFormat(deps),
    HasLocalBranches: hasLocalBranches(deps),
    WriteRef: writeRef(deps),
    FetchSourceBranch: fetchSourceBranch(deps),
    OptimizeRepository: optimizeRepository(deps),
    GetRawChanges: getRawChanges(deps),
    GetFileAttributes: getFileAttributes(deps),
    SearchFilesByContent: searchFilesByContent(deps),
    SearchFilesByName: searchFilesByName(deps),
    FindLicense: findLicense(deps),
    GetSnapshot: getSnapshot(deps),
    CreateBundle: createBundle(deps),
    CreateBundleFromRefList: createBundleFromRefList(deps),
    FetchBundle: fetchBundle(deps),
    CreateRepositoryFromBundle: createRepositoryFromBundle(deps),
    GetInfoAttributes: getInfoAttributes(deps),
    RepositoryInfo: repositoryInfo(deps),
    GetObjectDirectorySize: getObjectDirectorySize(deps),
    CalculateChecksum: calculateChecksum(deps),
    GetConfig: getConfig(deps),
    GetCustomHooks: getCustomHooks(deps),
    SetCustomHooks: setCustomHooks(deps),
    PruneUnreachableObjects: pruneUnreachableObjects(deps),
    CreateRepositoryFromURL: createRepositoryFromUrl(deps),
    FetchRemote: fetchRemote(deps),
    BackupRepository: backupRepository(deps),
    RestoreRepository: restoreRepository(deps),
    ReplicateRepository: replicateRepository(deps),
    Fsck: fsck(deps),
  };
}
