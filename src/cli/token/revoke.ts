import { decodeTextFile, readWholeBody } from "../../base/index.ts";
import type { CliContext, CliIo } from "../context.ts";
import { UsageError } from "../errors.ts";
import { formatJson, plain } from "../output.ts";
import { type AddrOptions, withClient } from "../with-client.ts";

const maxInputBytes = 4096;
const hint = "give the token as the argument, or pipe it in: gitaly token revoke < FILE";

/** Revokes the token that is given, or else read from standard input. */
export async function runTokenRevoke(given: string | undefined, options: AddrOptions, context: CliContext): Promise<number> {
  const token = (given === undefined || given === "-" ? await readToken(context.io) : given).trim();
  if (token === "") throw new UsageError("no token to revoke", hint);
  const revoked = await withClient(options, context, (client, signal) => client.cluster.revokeRepositoryToken({ token }, { signal }));
  const { repositoryId, write } = revoked;
  const expiresAt = new Date(Number(revoked.expiresAtMs)).toISOString();
  const described = `the ${write ? "write" : "read"} token for the repository with id ${plain(repositoryId)} (expiry ${expiresAt})`;
  const json = { repository_id: repositoryId, write, expires_at: expiresAt };
  context.io.stdout(options.json ? formatJson(json) : `revoked ${described}; all nodes refuse it within seconds\n`);
  return 0;
}

async function readToken(io: CliIo): Promise<string> {
  if (io.isTerminal) return await io.ask("Token to revoke: ");
  const bytes = await readWholeBody(io.stdin, maxInputBytes, () => new UsageError("standard input has more than one token", hint));
  return decodeTextFile(bytes);
}
