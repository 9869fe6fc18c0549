import { markBackup } from "../../../backup/index.ts";
import { CodedError } from "../../../base/index.ts";
import type { CallContext, RequestOf, ResponseOf } from "../../server/index.ts";
import type { ServicesDeps } from "../services-deps.ts";
import { sinkFor } from "./backup-location.ts";

/** WriteBackupID: marks a server-side backup run as complete. */
export function writeBackupId(deps: Pick<ServicesDeps, "backupSink">) {
  return async ({ backupId, pathPrefix }: RequestOf<"WriteBackupID">, call: CallContext): Promise<ResponseOf<"WriteBackupID">> => {
    const sink = sinkFor(deps, "write backup ID");
    if (backupId === "") throw new CodedError("invalid_argument", "empty backup ID");
    await markBackup(sink, pathPrefix, backupId, call.signal);
    return {};
  };
}
