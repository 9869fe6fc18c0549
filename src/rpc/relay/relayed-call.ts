import { once } from "node:events";
import { type ClientHttp2Stream, connect, type IncomingHttpHeaders, type OutgoingHttpHeaders } from "node:http2";
import { isIP } from "node:net";
import { abortable, type Clock, CodedError, linkSignals, readMessages, startDeadline, writeMessage } from "../../base/index.ts";
import { type ClientTls, secureContextOf } from "../../network/index.ts";
import type { MemberInfo } from "../../routing/index.ts";
import { RelayedStatus } from "../errors.ts";
import { frameOf, MessageReader } from "../wire/message-reader.ts";

export interface RelayDeps {
  readonly clock: Clock;
  /** This node's certificates for calls to other nodes. Default: it trusts what the system trusts. */
  readonly tls?: (() => ClientTls) | undefined;
}

/** A call that another member serves. */
export interface RelayedCall {
  readonly path: string;
  /** The client's request headers. They include its token, so the member authenticates the client and not this node. */
  readonly metadata: IncomingHttpHeaders;
  /** Encoded request messages. */
  readonly requests: AsyncIterable<Uint8Array>;
  readonly timeoutMs: number;
  readonly signal: AbortSignal;
  /** Gets the member's trailers. */
  readonly trailer: OutgoingHttpHeaders;
}

type Peer = Pick<MemberInfo, "name" | "grpcAddress" | "grpcTls">;

const connectTimeoutMs = 5000;
const maxResponseBytes = 128 * 1024 ** 2;
/** `grpc-timeout` has at most eight digits. */
const maxTimeoutMs = 99_999_999;
/** Headers that describe one hop. */
const hopHeader = /^(?::|(?:host|date|content-type|content-length|grpc-(?:timeout|encoding|accept-encoding|status|message))$)/;

/**
 * Sends a call to a member over a new connection, and yields its encoded response messages. Errors: `RelayedStatus` if the member fails the
 * call, `node_unavailable` if the connection fails, those of the requests, the signal's reason.
 */
export async function* relayCall(peer: Peer, call: RelayedCall, deps: RelayDeps): AsyncGenerator<Uint8Array> {
  const failed = new AbortController();
  using linked = linkSignals(call.signal, failed.signal);
  const unavailable = (cause?: unknown) =>
    new CodedError("node_unavailable", `the relayed call to node ${peer.name} failed`, { node: peer.name }, { cause });
  const onError = (cause: unknown) => failed.abort(unavailable(cause));
  const session = openSession(peer, deps).on("error", onError);
  try {
    {
      using deadline = startDeadline(deps.clock, connectTimeoutMs);
      await abortable(once(session, "connect", { signal: deadline.signal }).catch(onError), linked.signal);
      linked.signal.throwIfAborted();
    }
    const stream = session.request(requestHeaders(call)).on("error", onError);
    // A call that fails early has its status in the response headers.
    const received: IncomingHttpHeaders = {};
    for (const event of ["response", "trailers"]) stream.once(event, (headers: IncomingHttpHeaders) => Object.assign(received, headers));
    sendAll(call.requests, stream, linked.signal).catch((error: unknown) => failed.abort(error));
    const reader = new MessageReader(maxResponseBytes);
    for await (const chunk of readMessages(stream, linked.signal)) {
      reader.push(chunk as Buffer);
      for (let message = reader.next(); message; message = reader.next()) yield message.bytes;
    }
    const code = Number(received["grpc-status"]);
    if (!Number.isInteger(code) || reader.hasRest) throw unavailable();
    Object.assign(call.trailer, endToEnd(received));
    if (code !== 0) throw new RelayedStatus(code, statusMessage(String(received["grpc-message"] ?? "")));
  } finally {
    failed.abort(new CodedError("cancelled", "the relayed call has ended"));
    session.destroy();
  }
}

function openSession({ grpcAddress, grpcTls }: Peer, { tls = () => ({}) }: RelayDeps): ReturnType<typeof connect> {
  if (!grpcTls) return connect(`http://${grpcAddress}`);
  const url = new URL(`https://${grpcAddress}`);
  const certificates: ClientTls = tls();
  // Server Name Indication takes no IP address.
  const servername = isIP(url.hostname.replace(/^\[|\]$/g, "")) === 0 ? url.hostname : "";
  return connect(url, { secureContext: secureContextOf(certificates), servername });
}

function requestHeaders({ path, metadata, timeoutMs }: RelayedCall): OutgoingHttpHeaders {
  return {
    ...endToEnd(metadata),
    ":method": "POST",
    ":path": path,
    "content-type": "application/grpc",
    "grpc-timeout": `${Math.max(1, Math.min(Math.ceil(timeoutMs), maxTimeoutMs))}m`,
  };
}

function endToEnd(headers: IncomingHttpHeaders): OutgoingHttpHeaders {
  return Object.fromEntries(Object.entries(headers).filter(([key]) => !hopHeader.test(key)));
}

async function sendAll(requests: AsyncIterable<Uint8Array>, stream: ClientHttp2Stream, signal: AbortSignal): Promise<void> {
  for await (const request of requests) await writeMessage(stream, frameOf(request), signal);
  stream.end();
}

function statusMessage(encoded: string): string {
  try {
    return decodeURIComponent(encoded);
  } catch {
    return encoded;
  }
}
