import { createBackup } from "../../../backup/index.ts";
import { CodedError } from "../../../base/index.ts";
import { type CallContext, type RequestOf, type ResponseOf, targetRepository } from "../../server/index.ts";
import { backupLocation, sinkFor } from "../backup/backup-location.ts";
import type { ServicesDeps } from "../services-deps.ts";

/** BackupRepository: writes a full or incremental backup to the node's `backup.go_cloud_url`. */
export function backupRepository(deps: Pick<ServicesDeps, "repositories" | "clock" | "storageNames" | "backupSink">) {
  return async (request: RequestOf<"BackupRepository">, call: CallContext): Promise<ResponseOf<"BackupRepository">> => {
    const sink = sinkFor(deps, "backup repository");
    const { backupId: id, latestBackupId: earlierId, incremental } = request;
    if (id === "") throw new CodedError("invalid_argument", "empty BackupId");
    const name = targetRepository(request.repository, deps.storageNames);
    const backup = { name, location: backupLocation(sink, request), id, incremental, earlierId };
    await createBackup({ repositories: deps.repositories(), clock: deps.clock }, backup, call.signal);
    return {};
  };
}
