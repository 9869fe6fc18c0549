import type { BackupReader } from "../../../base/index.ts";
import type { CheckResult } from "../../../repository/index.ts";
import { type CallContext, type RequestOf, type ResponseOf, targetRepository } from "../../server/index.ts";
import { generationsOf } from "../generations-of.ts";
import type { ServicesDeps } from "../services-deps.ts";
import { withBackupOfClient } from "./backup-of-client.ts";

const maxProblems = 1000;

/** CheckRepository: verifies a repository's data in the store and on this node. */
export function checkRepository(deps: Pick<ServicesDeps, "repositories" | "storageNames">) {
  return async (request: RequestOf<"CheckRepository">, call: CallContext): Promise<ResponseOf<"CheckRepository">> => {
    const name = targetRepository(request.repository, deps.storageNames);
    return responseOf(await generationsOf(deps).check(name, request, call.signal, call.caller));
  };
}

/** RepairFromBackup: repairs a repository, also from a backup that the client reads. */
export function repairFromBackup(deps: Pick<ServicesDeps, "repositories" | "storageNames" | "clock">) {
  return (requests: AsyncIterable<RequestOf<"RepairFromBackup">>, call: CallContext): AsyncIterable<ResponseOf<"RepairFromBackup">> => {
    const repair = async ({ repository }: RequestOf<"RepairFromBackup">, backup: BackupReader, signal: AbortSignal) => {
      const name = targetRepository(repository, deps.storageNames);
      return responseOf(await generationsOf(deps).check(name, { content: true, repair: true, backup }, signal, call.caller));
    };
    return withBackupOfClient(requests, repair, deps.clock, call.signal);
  };
}

function responseOf({ problems, repairs, ...counts }: CheckResult): ResponseOf<"CheckRepository"> {
  return { ...counts, problems: problems.slice(0, maxProblems), repairs: repairs.slice(0, maxProblems) };
}
