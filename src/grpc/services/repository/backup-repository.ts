import { createBackup } from "../../../backup/index.ts";
import { CodedError } from "../../../base/index.ts";
import type { BackupRepositoryRequest__Output } from "../../../proto/gen/gitaly/BackupRepositoryRequest.ts";
import type { BackupRepositoryResponse } from "../../../proto/gen/gitaly/BackupRepositoryResponse.ts";
import { type CallContext, targetRepository } from "../../server/index.ts";
import { backupLocation, sinkFor } from "../backup/backup-location.ts";
import type { ServicesDeps } from "../services-deps.ts";

/** BackupRepository: writes a full or incremental backup to the node's `backup.go_cloud_url`. */
export function backupRepository(deps: Pick<ServicesDeps, "repositories" | "clock" | "storageNames" | "backupSink">) {
  return async (request: BackupRepositoryRequest__Output, call: CallContext): Promise<BackupRepositoryResponse> => {
    const sink = sinkFor(deps, "backup repository");
    const { backupId: id, latestBackupId: earlierId, incremental } = request;
    if (id === "") throw new CodedError("invalid_argument", "empty BackupId");
    const name = targetRepository(request.repository, deps.storageNames);
    const backup = { name, location: backupLocation(sink, request), id, incremental, earlierId };
    await createBackup({ repositories: deps.repositories(), clock: deps.clock }, backup, call.signal);
    return {};
  };
}
