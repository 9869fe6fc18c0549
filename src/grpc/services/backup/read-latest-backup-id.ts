import { latestBackupId } from "../../../backup/index.ts";
import { CodedError } from "../../../base/index.ts";
import type { CallContext, RequestOf, ResponseOf } from "../../server/index.ts";
import type { ServicesDeps } from "../services-deps.ts";
import { sinkFor } from "./backup-location.ts";

/** ReadLatestBackupID: the id of the server-side backup run that was completed last. */
export function readLatestBackupId(deps: Pick<ServicesDeps, "backupSink">) {
  return async ({ pathPrefix }: RequestOf<"ReadLatestBackupID">, call: CallContext): Promise<ResponseOf<"ReadLatestBackupID">> => {
    const backupId = await latestBackupId(sinkFor(deps, "read latest backup ID"), pathPrefix, call.signal);
    if (backupId === undefined) throw new CodedError("not_found", "no backup id markers found: doesn't exist");
    return { backupId };
  };
}
