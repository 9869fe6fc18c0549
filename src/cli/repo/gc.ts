import type { CliContext } from "../context.ts";
import { formatBytes, formatJson, plain } from "../output.ts";
import { checkRepositoryPath } from "../repository-argument.ts";
import { longCommandTimeoutMs } from "../with-client.ts";
import { pluralize } from "./pluralize.ts";
import { type RepoOptions, type RepositoryCall, withRepository } from "./storage.ts";

/** Options of `repo gc`. */
export interface GcOptions extends RepoOptions {
  readonly now?: boolean;
}

/** Deletes what neither a repository nor its forks need any more. */
export async function runRepoGc(path: string, options: GcOptions, context: CliContext): Promise<number> {
  const relativePath = checkRepositoryPath(path);
  const collect = ({ client, repository, signal }: RepositoryCall) =>
    client.cluster.collectGarbage({ repository, atOnce: options.now ?? false }, { signal });
  const collected = await withRepository(relativePath, options, context, collect, longCommandTimeoutMs);
  const { deletedFiles, deletedBytes, heldBackFiles, unaccountedFiles } = collected;
  if (options.json) {
    const counts = { deleted_files: deletedFiles, deleted_bytes: Number(deletedBytes), held_back_files: heldBackFiles };
    context.io.stdout(formatJson({ relative_path: path, ...counts, unaccounted_files: unaccountedFiles }));
  } else {
    const heldBackNote =
      heldBackFiles === 0 ? "" : `; ${heldBackFiles} more may be needed by in-flight pushes and are deleted later (--now does not wait)`;
    const retentionNote = deletedFiles + heldBackFiles === 0 ? "; what was replaced or removed stays for storage.retention" : "";
    context.io.stdout(
      `${plain(path)}: deleted ${pluralize(deletedFiles, "file")}, ${formatBytes(Number(deletedBytes))}${heldBackNote}${retentionNote}\n`,
    );
    if (unaccountedFiles > 0) {
      context.io.stdout(`kept ${pluralize(unaccountedFiles, "file")} of no known repository; run \`gitaly repo fsck --all --repair\`\n`);
    }
  }
  return 0;
}
