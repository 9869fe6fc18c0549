import { grpcUrl, hostPort, parseGrpcAddress, socketPathOf, startDeadline, withoutLineEnd } from "../base/index.ts";
import type { CliClient } from "./client.ts";
import type { CliContext, CliIo } from "./context.ts";
import { UsageError } from "./errors.ts";
import { tlsReader } from "./read-tls.ts";
import { readUserFile, userPath } from "./user-files.ts";

/** The options with which commands reach a node. */
export interface AddrOptions {
  readonly addr: string;
  readonly tokenFile?: string;
  readonly caFile?: string;
  readonly json?: boolean;
}

const commandTimeoutMs = 60_000;

/** For commands that read or write a whole repository. */
export const longCommandTimeoutMs: number = 6 * 3_600_000;

/** Opens a client for another node of the same cluster. */
export type ConnectTo = (address: string) => CliClient;

/** Runs `fn` with a client for the node that the options name, with a total timeout of `timeoutMs` (default: 60 s). */
export async function withClient<T>(
  options: AddrOptions,
  context: CliContext,
  fn: (client: CliClient, signal: AbortSignal, connect: ConnectTo) => Promise<T>,
  timeoutMs: number = commandTimeoutMs,
): Promise<T> {
  // A long command is often a single request.
  const connect = connectTo(options, context, timeoutMs > commandTimeoutMs ? timeoutMs : undefined);
  await using client = connect(normalizeAddress(options.addr, context.io));
  using deadline = startDeadline(context.deps.clock, timeoutMs, context.signal);
  return await fn(client, deadline.signal, connect);
}

/** A client for the node that the options name. */
export function openNode(options: AddrOptions, context: CliContext): CliClient {
  return connectTo(options, context)(normalizeAddress(options.addr, context.io));
}

/** Reads the token only once, since the file may be a pipe. */
function connectTo({ tokenFile, caFile }: AddrOptions, { deps, io, clientConfig }: CliContext, deadlineMs?: number): ConnectTo {
  const token = readToken(tokenFile, io) ?? clientConfig?.token;
  const tls = tlsReader(caFile, io, clientConfig);
  return (address) => deps.connect(address, token, tls, deadlineMs);
}

/** Converts the forms that `--addr` accepts to `grpc://HOST:PORT`, `grpcs://HOST:PORT` or `unix:PATH`. */
function normalizeAddress(text: string, io: CliIo): string {
  const path = socketPathOf(text) ?? (/^(~|\.\.?)?\//.test(text) ? text : undefined);
  if (path !== undefined) return `unix:${userPath(path, io)}`;
  const parsed = parseGrpcAddress(text);
  if (typeof parsed === "string")
    throw new UsageError(`--addr: ${parsed}`, "for example --addr http://127.0.0.1:8075, or --addr unix:PATH");
  return grpcUrl(hostPort(parsed.host, parsed.port), parsed.tls);
}

/**
 * The cluster's token, from the file or else from `GITALY_AUTH_TOKEN`, as for a node. Undefined if there is none. Errors:
 * {@link UsageError} if the file cannot be read or is empty.
 */
function readToken(file: string | undefined, io: CliIo): string | undefined {
  if (file === undefined) return withoutLineEnd(io.env["GITALY_AUTH_TOKEN"] ?? "") || undefined;
  const token = withoutLineEnd(readUserFile(file, "token file", io));
  if (token === "") throw new UsageError(`the token file ${file} is empty`);
  if (token.includes("\n")) throw new UsageError(`the token file ${file} has more than one line`);
  return token;
}
