import { markBackup } from "../../../backup/index.ts";
import { CodedError } from "../../../base/index.ts";
import type { WriteBackupIDRequest__Output } from "../../../proto/gen/gitaly/WriteBackupIDRequest.ts";
import type { WriteBackupIDResponse } from "../../../proto/gen/gitaly/WriteBackupIDResponse.ts";
import type { CallContext } from "../../server/index.ts";
import type { ServicesDeps } from "../services-deps.ts";
import { sinkFor } from "./backup-location.ts";

/** WriteBackupID: marks a server-side backup run as complete. */
export function writeBackupId(deps: Pick<ServicesDeps, "backupSink">) {
  return async ({ backupId, pathPrefix }: WriteBackupIDRequest__Output, call: CallContext): Promise<WriteBackupIDResponse> => {
    const sink = sinkFor(deps, "write backup ID");
    if (backupId === "") throw new CodedError("invalid_argument", "empty backup ID");
    await markBackup(sink, pathPrefix, backupId, call.signal);
    return {};
  };
}
