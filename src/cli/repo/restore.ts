import type { CliContext } from "../context.ts";
import { UsageError } from "../errors.ts";
import { formatJson, plain } from "../output.ts";
import { checkRepositoryPath } from "../repository-argument.ts";
import { longCommandTimeoutMs } from "../with-client.ts";
import { type RepoOptions, type RepositoryCall, withRepository } from "./storage.ts";

/** Options of `repo restore`. */
export interface RestoreOptions extends RepoOptions {
  readonly generation: string;
}

/** Gives a repository the refs of an earlier generation, also after it was removed. */
export async function runRepoRestore(path: string, options: RestoreOptions, context: CliContext): Promise<number> {
  const relativePath = checkRepositoryPath(path);
  if (!/^[1-9][0-9]{0,14}$/.test(options.generation)) {
    throw new UsageError("--generation must be a whole number from 1", "gitaly repo history lists them");
  }
  const restore = ({ client, repository, signal }: RepositoryCall) =>
    client.cluster.restoreRepository({ repository, generation: options.generation }, { signal });
  const generation = Number((await withRepository(relativePath, options, context, restore, longCommandTimeoutMs)).generation);
  const text = `${plain(path)} has the refs of generation ${options.generation} again; this is generation ${generation}\n`;
  context.io.stdout(options.json ? formatJson({ relative_path: path, restored: Number(options.generation), generation }) : text);
  return 0;
}
