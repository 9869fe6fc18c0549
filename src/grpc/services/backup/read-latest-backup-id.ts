import { latestBackupId } from "../../../backup/index.ts";
import { CodedError } from "../../../base/index.ts";
import type { ReadLatestBackupIDRequest__Output } from "../../../proto/gen/gitaly/ReadLatestBackupIDRequest.ts";
import type { ReadLatestBackupIDResponse } from "../../../proto/gen/gitaly/ReadLatestBackupIDResponse.ts";
import type { CallContext } from "../../server/index.ts";
import type { ServicesDeps } from "../services-deps.ts";
import { sinkFor } from "./backup-location.ts";

/** ReadLatestBackupID: the id of the server-side backup run that was completed last. */
export function readLatestBackupId(deps: Pick<ServicesDeps, "backupSink">) {
  return async ({ pathPrefix }: ReadLatestBackupIDRequest__Output, call: CallContext): Promise<ReadLatestBackupIDResponse> => {
    const backupId = await latestBackupId(sinkFor(deps, "read latest backup ID"), pathPrefix, call.signal);
    if (backupId === undefined) throw new CodedError("not_found", "no backup id markers found: doesn't exist");
    return { backupId };
  };
}
