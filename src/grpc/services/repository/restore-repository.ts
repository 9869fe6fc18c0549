import { restoreBackup } from "../../../backup/index.ts";
import { type CallContext, type RequestOf, type ResponseOf, targetRepository } from "../../server/index.ts";
import { backupLocation, sinkFor } from "../backup/backup-location.ts";
import { CallerConsistency } from "../caller-consistency.ts";
import { programCallerOf } from "../caller-of.ts";
import type { ServicesDeps } from "../services-deps.ts";
import { checkReferenceBackend } from "./reference-backend.ts";

/** RestoreRepository: restores a backup from the node's `backup.go_cloud_url`. */
export function restoreRepository(deps: Pick<ServicesDeps, "repositories" | "clock" | "storageNames" | "backupSink" | "logger">) {
  return async (request: RequestOf<"RestoreRepository">, call: CallContext): Promise<ResponseOf<"RestoreRepository">> => {
    const sink = sinkFor(deps, "restore repository");
    const name = targetRepository(request.repository, deps.storageNames);
    checkReferenceBackend(request.referenceBackend);
    const target = { repositories: deps.repositories(), name, caller: programCallerOf(call, request.repository) };
    const backup = { location: backupLocation(sink, request), id: request.backupId, useLatest: request.useLatest };
    await restoreBackup(target, backup, deps.logger.child({ relativePath: name.relativePath }), call.signal);
    await new CallerConsistency(deps, call).changed(name);
    return {};
  };
}
