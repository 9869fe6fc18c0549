import type { ServiceHandlers } from "../../server/index.ts";
import type { ServicesDeps } from "../services-deps.ts";
import { authenticateLargeFiles } from "./authenticate-large-files.ts";
import { bootstrap } from "./bootstrap.ts";
import { checkCopies } from "./check-copies.ts";
import { checkRepository } from "./check-repository.ts";
import { collectGarbage } from "./collect-garbage.ts";
import { createRepositoryToken } from "./create-repository-token.ts";
import { databaseStatus } from "./database-status.ts";
import { dialBack } from "./dial-back.ts";
import { digestSettings } from "./digest-settings.ts";
import { drain } from "./drain.ts";
import { findMissingLfsObjects } from "./find-missing-lfs-objects.ts";
import { getRepository } from "./get-repository.ts";
import { listGenerations } from "./list-generations.ts";
import { listMembers } from "./list-members.ts";
import { listRepositories } from "./list-repositories.ts";
import { onlyInCluster } from "./only-in-cluster.ts";
import { previewRing } from "./preview-ring.ts";
import { probe } from "./probe.ts";
import { purgeCache } from "./purge-cache.ts";
import { purgeObjects } from "./purge-objects.ts";
import { recallLease } from "./recall-lease.ts";
import { removeUnchangedRepository } from "./remove-unchanged-repository.ts";
import { repairFromBackup } from "./repair-from-backup.ts";
import { restoreFromBackup } from "./restore-from-backup.ts";
import { restoreGeneration } from "./restore-generation.ts";
import { restoreRepository } from "./restore-repository.ts";
import { revokeRepositoryToken } from "./revoke-repository-token.ts";
import { route } from "./route.ts";
import { setDefaultBranch } from "./set-default-branch.ts";
import { setExpiry } from "./set-expiry.ts";
import { setPlacement } from "./set-placement.ts";
import { setProtection } from "./set-protection.ts";
import { setSymbolicRef } from "./set-symbolic-ref.ts";
import { status } from "./status.ts";
import { uploadLfsObject } from "./upload-lfs-object.ts";
import { warmRepositories } from "./warm-repositories.ts";
import { watchRing } from "./watch-ring.ts";

/** The calls of gitaly_gossip.v1.ClusterService. */
export function clusterService(deps: ServicesDeps): ServiceHandlers {
  return {
    Bootstrap: onlyInCluster(deps, bootstrap(deps)),
    Probe: onlyInCluster(deps, probe(deps)),
    DialBack: onlyInCluster(deps, dialBack(deps)),
    DigestSettings: onlyInCluster(deps, digestSettings(deps)),
    RecallLease: onlyInCluster(deps, recallLease(deps)),
    ListMembers: onlyInCluster(deps, listMembers(deps)),
    Route: onlyInCluster(deps, route(deps)),
    Status: status(deps),
    DatabaseStatus: onlyInCluster(deps, databaseStatus(deps)),
    ListRepositories: listRepositories(deps),
    GetRepository: getRepository(deps),
    CreateRepositoryToken: createRepositoryToken(deps),
    RevokeRepositoryToken: revokeRepositoryToken(deps),
    AuthenticateLargeFiles: authenticateLargeFiles(deps),
    FindMissingLfsObjects: findMissingLfsObjects(deps),
    UploadLfsObject: uploadLfsObject(deps),
    RemoveUnchangedRepository: removeUnchangedRepository(deps),
    SetDefaultBranch: setDefaultBranch(deps),
    SetSymbolicRef: setSymbolicRef(deps),
    SetProtection: setProtection(deps),
    SetExpiry: setExpiry(deps),
    SetPlacement: setPlacement(deps),
    ListGenerations: listGenerations(deps),
    RestoreGeneration: restoreGeneration(deps),
    RestoreRepository: restoreRepository(deps),
    RestoreFromBackup: restoreFromBackup(deps),
    CheckRepository: checkRepository(deps),
    RepairFromBackup: repairFromBackup(deps),
    CheckCopies: checkCopies(deps),
    CollectGarbage: collectGarbage(deps),
    PurgeObjects: purgeObjects(deps),
    PurgeCache: purgeCache(deps),
    WarmRepositories: onlyInCluster(deps, warmRepositories(deps)),
    WatchRing: onlyInCluster(deps, watchRing(deps)),
    PreviewRing: onlyInCluster(deps, previewRing(deps)),
    Drain: drain(deps),
  };
}
