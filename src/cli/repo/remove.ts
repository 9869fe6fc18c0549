import type { CliContext } from "../context.ts";
import { formatJson, plain } from "../output.ts";
import { checkRepositoryPath } from "../repository-argument.ts";
import { longCommandTimeoutMs } from "../with-client.ts";
import { confirm } from "./confirm.ts";
import { type RepoOptions, type RepositoryCall, withRepository } from "./storage.ts";

/** Options of `repo rm`. */
export interface RemoveOptions extends RepoOptions {
  readonly yes?: boolean;
}

/** Removes a repository after confirmation by prompt or `--yes`. */
export async function runRepoRemove(path: string, options: RemoveOptions, context: CliContext): Promise<number> {
  const relativePath = checkRepositoryPath(path);
  const { io } = context;
  if (!options.yes && !(await confirm(`removing ${plain(path)}`, `Remove ${plain(path)} with all its content?`, context))) {
    io.stderr("gitaly: nothing removed\n");
    return 1;
  }
  const remove = ({ client, repository, signal }: RepositoryCall) => client.repository.removeRepository({ repository }, { signal });
  // A removal past a damaged record waits for the read leases to end.
  await withRepository(relativePath, options, context, remove, longCommandTimeoutMs);
  io.stdout(options.json ? formatJson({ relative_path: path, removed: true }) : `removed ${plain(path)}\n`);
  return 0;
}
