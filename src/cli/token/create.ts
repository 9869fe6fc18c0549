import type { CliContext } from "../context.ts";
import { formatJson } from "../output.ts";
import { checkLifetime } from "../repo/lifetime-option.ts";
import { withRepository } from "../repo/storage.ts";
import { checkRepositoryPath } from "../repository-argument.ts";
import type { AddrOptions } from "../with-client.ts";

/** Options of `token create`. */
export interface CreateTokenOptions extends AddrOptions {
  readonly write?: boolean;
  readonly expires: string;
}

/** Prints a token for one repository and nothing else, so that a script can use the output. */
export async function runTokenCreate(path: string, options: CreateTokenOptions, context: CliContext): Promise<number> {
  const relativePath = checkRepositoryPath(path);
  const lifetimeMs = String(checkLifetime(options.expires));
  const { token, expiresAtMs } = await withRepository(relativePath, options, context, async ({ client, repository, signal }) => {
    const request = { repository, write: options.write === true, lifetimeMs };
    return await client.cluster.createRepositoryToken(request, { signal });
  });
  const json = { relative_path: path, write: options.write === true, expires_at: new Date(Number(expiresAtMs)).toISOString(), token };
  context.io.stdout(options.json ? formatJson(json) : `${token}\n`);
  return 0;
}
