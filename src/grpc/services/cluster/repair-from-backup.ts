import type { BackupReader } from "../../../base/index.ts";
import { type CallContext, type RequestOf, type ResponseOf, targetRepository } from "../../server/index.ts";
import { generationsOf } from "../generations-of.ts";
import type { ServicesDeps } from "../services-deps.ts";
import { withBackupOfClient } from "./backup-of-client.ts";
import { checkMessage } from "./check-repository.ts";

/** RepairFromBackup: repairs a repository, also from a backup that the client reads. */
export function repairFromBackup(deps: Pick<ServicesDeps, "repositories" | "storageNames" | "clock">) {
  return (requests: AsyncIterable<RequestOf<"RepairFromBackup">>, call: CallContext): AsyncIterable<ResponseOf<"RepairFromBackup">> => {
    const repair = async ({ repository }: RequestOf<"RepairFromBackup">, backup: BackupReader, signal: AbortSignal) => {
      const name = targetRepository(repository, deps.storageNames);
      return checkMessage(await generationsOf(deps).check(name, { content: true, repair: true, backup }, signal, call.caller));
    };
    return withBackupOfClient(requests, repair, deps.clock, call.signal);
  };
}
