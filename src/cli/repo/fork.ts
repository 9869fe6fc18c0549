import type { CliClient } from "../client.ts";
import type { CliContext } from "../context.ts";
import { formatJson, plain } from "../output.ts";
import { checkRepositoryPath } from "../repository-argument.ts";
import { longCommandTimeoutMs, withClient } from "../with-client.ts";
import { lifetimeMetadata } from "./lifetime-option.ts";
import { repositoryUrl } from "./repository-url.ts";
import { type RepoOptions, resolveStorage } from "./storage.ts";

/** Options of `repo fork`. */
export interface ForkOptions extends RepoOptions {
  readonly branch?: string;
  readonly expires?: string;
}

/** Creates a repository with the branches and tags of another one, and prints its URL. */
export async function runRepoFork(source: string, path: string, options: ForkOptions, context: CliContext): Promise<number> {
  const [sourcePath, relativePath] = [checkRepositoryPath(source), checkRepositoryPath(path)];
  const metadata = lifetimeMetadata(options.expires);
  const revision = options.branch === undefined ? "" : `refs/heads/${options.branch.replace(/^refs\/heads\//, "")}`;
  const fork = async (client: CliClient, signal: AbortSignal) => {
    const storage = await resolveStorage(options, client, signal);
    const request = {
      repository: { storageName: storage.name, relativePath },
      sourceRepository: { storageName: storage.name, relativePath: sourcePath },
      revision: Buffer.from(revision, "utf8"),
    };
    await client.repository.createFork(request, { signal, ...metadata });
    return storage;
  };
  const url = repositoryUrl(await withClient(options, context, fork, longCommandTimeoutMs), path);
  if (options.json) context.io.stdout(formatJson({ relative_path: path, source, url }));
  else context.io.stdout(`forked ${plain(source)} to ${plain(path)}\n${url === null ? "" : `  clone  git clone ${plain(url)}\n`}`);
  return 0;
}
