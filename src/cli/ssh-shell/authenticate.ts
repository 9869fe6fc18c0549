import type { CliContext } from "../context.ts";
import { formatJson } from "../output.ts";
import { repositoryUrl } from "../repo/repository-url.ts";
import { resolveStorage } from "../repo/storage.ts";
import { checkRepositoryPath } from "../repository-argument.ts";
import { type AddrOptions, withClient } from "../with-client.ts";
import type { LfsSshCommand } from "./git-command.ts";

/** Implements `git-lfs-authenticate`: prints the repository's LFS endpoint and the credentials for it. */
export async function authenticateLfs(
  { path, write }: LfsSshCommand,
  metadata: Record<string, string>,
  options: AddrOptions,
  context: CliContext,
): Promise<number> {
  const relativePath = checkRepositoryPath(path);
  const response = await withClient(options, context, async (client, signal) => {
    const storage = await resolveStorage(options, client, signal);
    const request = { repository: { storageName: storage.name, relativePath }, write };
    const { authorization, lifetimeMs } = await client.cluster.authenticateLargeFiles(request, { signal, metadata });
    return {
      href: `${repositoryUrl(storage, relativePath)}/info/lfs`,
      header: authorization === "" ? {} : { Authorization: authorization },
      expires_in: Number(lifetimeMs) / 1000,
    };
  });
  context.io.stdout(formatJson(response));
  return 0;
}
