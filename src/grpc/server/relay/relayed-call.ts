import { type ClientHttp2Session, type ClientHttp2Stream, constants, type IncomingHttpHeaders, type OutgoingHttpHeaders } from "node:http2";
import { status } from "@grpc/grpc-js";
import { abortable, CodedError, linkSignals, onAbort, sharedAbortController, writeMessage } from "../../../base/index.ts";
import { RelayedStatus } from "../errors.ts";
import { frameOf, MessageReader } from "../wire/message-reader.ts";

/** A call that another member serves. */
export interface RelayedCall {
  readonly path: string;
  /** The request headers, with a token that the member checks. */
  readonly metadata: IncomingHttpHeaders;
  /** The encoded first request message. */
  readonly first: Uint8Array;
  /** The remaining messages of a request stream. They are not read before the member has accepted the call. */
  readonly rest: AsyncIterable<Uint8Array> | undefined;
  readonly timeoutMs: number;
  readonly signal: AbortSignal;
  /** Receives the member's response headers, which signal that it has accepted the call. */
  readonly onHeader: (header: OutgoingHttpHeaders) => void;
  /** Sends an encoded response message to the client. */
  readonly send: (message: Uint8Array) => Promise<void>;
}

/** How a relayed call ended. */
export type RelayOutcome =
  /** The member sent a status. `error` is undefined for OK. */
  | { readonly outcome: "ended"; readonly trailer: OutgoingHttpHeaders; readonly error: RelayedStatus | undefined }
  /** The member is known not to have started a handler. */
  | { readonly outcome: "not started"; readonly cause?: unknown }
  /** The connection failed, and a handler may have run. */
  | { readonly outcome: "lost"; readonly cause?: unknown };

const maxResponseBytes = 128 * 1024 ** 2;
/** `grpc-timeout` has at most eight digits. */
const maxTimeoutMs = 99_999_999;
/** Hop-by-hop headers. */
const hopHeader = /^(?::|(?:host|date|content-type|content-length|grpc-(?:timeout|encoding|accept-encoding|status|message))$)/;

/** Sends a call on a session to a member, and forwards its responses. Errors: those of the requests, the signal's reason. */
export async function relayCall(session: ClientHttp2Session, call: RelayedCall): Promise<RelayOutcome> {
  call.signal.throwIfAborted();
  if (session.closed || session.destroyed) return { outcome: "not started" };
  const finished = sharedAbortController();
  using linked = linkSignals(call.signal, finished.signal);
  // `stream.close` would first end the request stream, which the member would take for a complete request.
  const reset = new AbortController();
  onAbort(linked.signal, () => reset.abort());
  const stream = session.request(requestHeaders(call), { signal: reset.signal }).on("error", () => {});
  let trailer: IncomingHttpHeaders = {};
  let isAccepted = false;
  stream.once("trailers", (headers: IncomingHttpHeaders) => {
    trailer = headers;
  });
  stream.once("response", (headers: IncomingHttpHeaders) => {
    // A call that fails before its handler starts has its status in the response headers.
    isAccepted = headers["grpc-status"] === undefined;
    if (!isAccepted) trailer = headers;
    else call.onHeader(endToEndHeaders(headers));
    if (isAccepted && call.rest) sendRest(call.rest, stream, linked.signal).catch((error: unknown) => finished.abort(error));
  });
  if (call.rest) stream.write(frameOf(call.first));
  else stream.end(frameOf(call.first));
  try {
    const isComplete = await forwardResponses(stream, call, linked.signal);
    linked.signal.throwIfAborted();
    const code = Number(trailer["grpc-status"]);
    if (!Number.isInteger(code) || !isComplete) return brokenStreamOutcome(stream);
    const error = code === status.OK ? undefined : new RelayedStatus(code, statusMessage(String(trailer["grpc-message"] ?? "")));
    if (code === status.UNAVAILABLE && !isAccepted) return { outcome: "not started", cause: error };
    return { outcome: "ended", trailer: endToEndHeaders(trailer), error };
  } catch (cause) {
    linked.signal.throwIfAborted();
    return brokenStreamOutcome(stream, cause);
  } finally {
    finished.abort(new CodedError("cancelled", "the relayed call has ended"));
  }
}

/** Returns false if the stream ends within a message. Rejects if it breaks. */
async function forwardResponses(stream: ClientHttp2Stream, { send }: RelayedCall, signal: AbortSignal): Promise<boolean> {
  const reader = new MessageReader(maxResponseBytes);
  for await (const chunk of stream.iterator({ destroyOnReturn: false })) {
    reader.push(chunk as Buffer);
    for (let message = reader.next(); message; message = reader.next()) await abortable(send(message.bytes), signal);
  }
  return !reader.hasRemainder;
}

function brokenStreamOutcome({ rstCode }: ClientHttp2Stream, cause?: unknown): RelayOutcome {
  return { outcome: rstCode === constants.NGHTTP2_REFUSED_STREAM ? "not started" : "lost", cause };
}

function requestHeaders({ path, metadata, timeoutMs }: RelayedCall): OutgoingHttpHeaders {
  return {
    ...endToEndHeaders(metadata),
    ":method": "POST",
    ":path": path,
    "content-type": "application/grpc",
    "grpc-timeout": `${Math.max(1, Math.min(Math.ceil(timeoutMs), maxTimeoutMs))}m`,
  };
}

function endToEndHeaders(headers: IncomingHttpHeaders): OutgoingHttpHeaders {
  return Object.fromEntries(Object.entries(headers).filter(([key]) => !hopHeader.test(key)));
}

/** Rejects only if the client's requests fail. If the member stops reading, its response says why. */
async function sendRest(requests: AsyncIterable<Uint8Array>, stream: ClientHttp2Stream, signal: AbortSignal): Promise<void> {
  for await (const request of requests) await writeMessage(stream, frameOf(request), signal).catch(() => signal.throwIfAborted());
  stream.end();
}

function statusMessage(encoded: string): string {
  try {
    return decodeURIComponent(encoded);
  } catch {
    return encoded;
  }
}
