import { type BackupReader, checkRelativePath } from "../../../base/index.ts";
import { type CallContext, type RequestOf, type ResponseOf, targetRepository } from "../../server/index.ts";
import { CallerConsistency } from "../caller-consistency.ts";
import { generationsOf } from "../generations-of.ts";
import type { ServicesDeps } from "../services-deps.ts";
import { withBackupOfClient } from "./backup-of-client.ts";
import type { MoveChecksDeps } from "./move-checks.ts";
import { previewMessage, refNamesOf } from "./restore-generation.ts";
import { wantedGeneration } from "./restore-repository.ts";

type Request = RequestOf<"RestoreFromBackup">;

/** RestoreFromBackup: previews or restores a repository from a backup that the client reads. */
export function restoreFromBackup(deps: MoveChecksDeps & Pick<ServicesDeps, "storageNames">) {
  return (requests: AsyncIterable<Request>, call: CallContext): AsyncIterable<ResponseOf<"RestoreFromBackup">> => {
    const restore = async (request: Request, backup: BackupReader, signal: AbortSignal) => {
      const name = targetRepository(request.repository, deps.storageNames);
      const sourcePath = request.sourcePath || name.relativePath;
      checkRelativePath(sourcePath);
      const choice = {
        backup,
        sourcePath,
        generation: request.generation === "0" ? undefined : wantedGeneration(request),
        names: refNamesOf(request.refs),
        isDryRun: request.dryRun,
        confirmed: request.confirmedDigest || undefined,
        includesPurged: request.includePurged,
      };
      const { generation, plan, restored } = await generationsOf(deps).restoreFromBackup(name, choice, signal, call.caller);
      if (!request.dryRun) await new CallerConsistency(deps, call).changed(name);
      const preview = await previewMessage(name, plan, deps, signal);
      return { generation, preview, restoredGeneration: restored.n, restoredWrittenAtMs: restored.writtenAtMs };
    };
    return withBackupOfClient(requests, restore, deps.clock, call.signal);
  };
}
