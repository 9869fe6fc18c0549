import type { BackupLocation, Sink } from "../../../backup/index.ts";
import { CodedError, checkRelativePath } from "../../../base/index.ts";
import type { Repository__Output } from "../../../proto/gen/gitaly/Repository.ts";
import type { ServicesDeps } from "../services-deps.ts";

/** The node's backup sink. `action` prefixes the error message, as in Gitaly. Errors: `failed_precondition`. */
export function sinkFor({ backupSink }: Pick<ServicesDeps, "backupSink">, action: string): Sink {
  if (backupSink && !(backupSink instanceof CodedError)) return backupSink;
  throw new CodedError(
    "failed_precondition",
    `${action}: server-side backups are not configured${backupSink ? `: ${backupSink.message}` : ""}`,
  );
}

/**
 * The backup location that a request names. The storage of `vanityRepository` need not exist. Errors: `invalid_argument`, `invalid_path`.
 */
export function backupLocation(
  sink: Sink,
  { vanityRepository, pathPrefix }: { readonly vanityRepository: Repository__Output | null; readonly pathPrefix: string },
): BackupLocation {
  if (!vanityRepository?.storageName) throw new CodedError("invalid_argument", "vanity repository: repository not set");
  const { storageName, relativePath } = vanityRepository;
  return { sink, prefix: pathPrefix, vanity: { storageName, relativePath: checkRelativePath(relativePath) } };
}
