import type { ServiceMap } from "../server/index.ts";
import { checkBlobsGenerated } from "./analysis/check-blobs-generated.ts";
import { readLatestBackupId } from "./backup/read-latest-backup-id.ts";
import { writeBackupId } from "./backup/write-backup-id.ts";
import { blobService } from "./blob/blob-service.ts";
import { applyBfgObjectMapStream } from "./cleanup/apply-bfg-object-map-stream.ts";
import { rewriteHistory } from "./cleanup/rewrite-history.ts";
import { clusterService } from "./cluster/cluster-service.ts";
import { commitService } from "./commit/commit-service.ts";
import { listConflictFiles } from "./conflicts/list-conflict-files.ts";
import { resolveConflicts } from "./conflicts/resolve-conflicts.ts";
import { diffService } from "./diff/diff-service.ts";
import { walkRepos } from "./internal-gitaly/walk-repos.ts";
import { objectPoolService } from "./object-pool/object-pool-service.ts";
import { operationService } from "./operation/operation-service.ts";
import { refService } from "./ref/ref-service.ts";
import { remoteService } from "./remote/remote-service.ts";
import { repositoryService } from "./repository/repository-service.ts";
import { serverService } from "./server/server-service.ts";
import type { ServicesDeps } from "./services-deps.ts";
import { smartHttpService } from "./smart-http/smart-http-service.ts";
import { sshService } from "./ssh/ssh-service.ts";

/** Creates all services of a node except health and reflection. */
export function createServices(deps: ServicesDeps): ServiceMap {
  return {
    "gitaly.ServerService": serverService(deps),
    "gitaly.RepositoryService": repositoryService(deps),
    "gitaly.BlobService": blobService(deps),
    "gitaly.RefService": refService(deps),
    "gitaly.CommitService": commitService(deps),
    "gitaly.DiffService": diffService(deps),
    "gitaly.OperationService": operationService(deps),
    "gitaly.ConflictsService": { ListConflictFiles: listConflictFiles(deps), ResolveConflicts: resolveConflicts(deps) },
    "gitaly.ObjectPoolService": objectPoolService(deps),
    "gitaly.AnalysisService": { CheckBlobsGenerated: checkBlobsGenerated(deps) },
    "gitaly.BackupService": { WriteBackupID: writeBackupId(deps), ReadLatestBackupID: readLatestBackupId(deps) },
    "gitaly.CleanupService": { ApplyBfgObjectMapStream: applyBfgObjectMapStream(deps), RewriteHistory: rewriteHistory(deps) },
    "gitaly.InternalGitaly": { WalkRepos: walkRepos(deps) },
    "gitaly.RemoteService": remoteService(deps),
    "gitaly.SmartHTTPService": smartHttpService(deps),
    "gitaly.SSHService": sshService(deps),
    "gitaly_gossip.v1.ClusterService": clusterService(deps),
  };
}
