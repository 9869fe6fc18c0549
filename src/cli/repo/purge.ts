import type { CliContext } from "../context.ts";
import { UsageError } from "../errors.ts";
import { formatJson, plain } from "../output.ts";
import { checkRepositoryPath } from "../repository-argument.ts";
import { longCommandTimeoutMs } from "../with-client.ts";
import { confirm } from "./confirm.ts";
import { pluralize } from "./pluralize.ts";
import { type RepoOptions, type RepositoryCall, withRepository } from "./storage.ts";

/** Options of `repo purge`. */
export interface PurgeOptions extends RepoOptions {
  readonly lfs?: string[];
  readonly yes?: boolean;
}

/** Removes objects from the store and all caches. Fails while a copy may be left in the cluster. */
export async function runRepoPurge(path: string, objects: string[], options: PurgeOptions, context: CliContext): Promise<number> {
  const relativePath = checkRepositoryPath(path);
  const { io } = context;
  const { lfs: lfsObjects = [] } = options;
  if (objects.length + lfsObjects.length === 0)
    throw new UsageError("no object to purge", "give an object id, or --lfs with an LFS object id");
  const question = `Purge from ${plain(path)}? Its earlier generations may no longer be restorable.`;
  if (!options.yes && !(await confirm(`purging from ${plain(path)}`, question, context))) {
    io.stderr("gitaly: nothing purged\n");
    return 1;
  }
  const purge = ({ client, repository, signal }: RepositoryCall) =>
    client.cluster.purgeObjects({ repository, objects, lfsObjects }, { signal });
  const { deletedFiles, notFound, holders, problems, keptBy } = await withRepository(
    relativePath,
    options,
    context,
    purge,
    longCommandTimeoutMs,
  );
  const complete = holders.length + problems.length === 0;
  if (options.json) {
    io.stdout(
      formatJson({
        relative_path: path,
        complete,
        deleted_files: deletedFiles,
        not_found: notFound,
        holders,
        problems,
        ...(keptBy ? { kept_by: keptBy } : {}),
      }),
    );
  } else {
    const status = complete
      ? "no copy is left in the cluster; backups and buckets with versioning or soft delete keep theirs"
      : "the purge is incomplete";
    const lines = [
      ...notFound.map((oid) => `${oid} was not in the store: it was purged before, or the id is wrong`),
      ...holders.map((holder) => `${holder} still has a copy; purge it too`),
      ...problems,
      ...(keptBy ? [`the deleted files stay recoverable, because the bucket has ${keptBy}`] : []),
      `${path}: deleted ${pluralize(deletedFiles, "file")}; ${status}`,
    ];
    io.stdout(lines.map((line) => `${plain(line)}\n`).join(""));
  }
  return complete ? 0 : 1;
}
