import { CodedError, sharedAbortController } from "../../base/index.ts";
import { isTokenRefusal } from "../../policy/auth/index.ts";
import type { CliClient } from "../client.ts";
import type { CliContext, CliIo } from "../context.ts";
import { plain } from "../output.ts";
import { resolveStorage } from "../repo/storage.ts";
import { checkRepositoryPath } from "../repository-argument.ts";
import { type AddrOptions, openNode } from "../with-client.ts";
import { authenticateLfs } from "./authenticate.ts";
import { type GitProgram, parseGitCommand, parseLfsCommand } from "./git-command.ts";

/** Options of `ssh-shell`. */
export interface SshShellOptions extends AddrOptions {
  readonly user: string;
}

interface Message {
  readonly stdout: Uint8Array;
  readonly stderr: Uint8Array;
  readonly exitStatus?: { readonly value: number } | null;
}

const tokenHint =
  "your key is fine. The server's operator must let ssh-shell read the node's current auth.token: " +
  "in authorized_keys, give --token-file the node's own auth.token_file, or set GITALY_CONFIG_FILE to the node's configuration";

/** Proxies the SSH client's git command to the node, and returns git's exit status. */
export async function runSshShell(options: SshShellOptions, context: CliContext): Promise<number> {
  try {
    return await serveCommand(options, context);
  } catch (error) {
    if (!CodedError.is(error, "unauthenticated") && !CodedError.is(error, "permission_denied")) throw error;
    // The usual hints address whoever has typed the command. Here the reader is a user of git, who has no token.
    const text = isTokenRefusal(error) ? `the node refuses the token of ssh-shell\nhint: ${tokenHint}` : plain(error.message);
    context.io.stderr(`gitaly: ${text}\n`);
    return 1;
  }
}

async function serveCommand(options: SshShellOptions, context: CliContext): Promise<number> {
  const { io } = context;
  const line = io.env["SSH_ORIGINAL_COMMAND"] ?? "";
  const lfsCommand = parseLfsCommand(line);
  if (lfsCommand) return await authenticateLfs(lfsCommand, metadataOf(options.user, io), options, context);
  const command = parseGitCommand(line);
  if (!command) {
    io.stderr(`gitaly: hello ${plain(options.user)}! This account serves git, and no other commands.\n`);
    return 1;
  }
  const relativePath = checkRepositoryPath(command.path);
  const disconnected = sharedAbortController();
  using _stop = io.onStopSignal(() => disconnected.abort());
  await using client = openNode(options, context);
  const { name: storageName } = await resolveStorage(options, client, disconnected.signal);
  const first = { repository: { storageName, relativePath }, gitProtocol: io.env["GIT_PROTOCOL"] ?? "" };
  const responses = startCall(client, command.program, stdinAfter(first, options.user, command.program, io), {
    signal: disconnected.signal,
    metadata: metadataOf(options.user, io),
  });
  let status = 0;
  for await (const { stdout, stderr, exitStatus } of responses) {
    if (stdout.length > 0) await io.writeBytes("stdout", stdout);
    if (stderr.length > 0) await io.writeBytes("stderr", stderr);
    status = exitStatus?.value ?? status;
  }
  return status;
}

type Stdin = AsyncGenerator<{ readonly stdin?: Uint8Array }>;
type CallOptions = Parameters<CliClient["ssh"]["sshUploadPack"]>[1];

function startCall({ ssh }: CliClient, program: GitProgram, stdin: Stdin, options: CallOptions): AsyncIterable<Message> {
  if (program === "upload-pack") return ssh.sshUploadPack(stdin, options);
  return program === "receive-pack" ? ssh.sshReceivePack(stdin, options) : ssh.sshUploadArchive(stdin, options);
}

/** The node authorizes the user as it does over HTTP. */
function metadataOf(user: string, { env }: CliIo): Record<string, string> {
  const address = env["SSH_CONNECTION"]?.split(" ")[0];
  return { "gitaly-ssh-user": encodeURIComponent(user), ...(address ? { remote_ip: address } : {}) };
}

async function* stdinAfter(first: object, user: string, program: GitProgram, io: CliIo): Stdin {
  yield program === "receive-pack" ? { ...first, glId: user } : first;
  for await (const stdin of io.stdin) yield { stdin };
}
