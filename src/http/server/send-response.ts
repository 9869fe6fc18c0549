import type { ServerResponse } from "node:http";
import { abortable, type Clock } from "../../base/index.ts";

export interface SendOptions {
  /** Default 200. */
  readonly status?: number;
  /** `onIdle` is called if the client reads nothing for this long. */
  readonly idleTimeoutMs: number;
  readonly onIdle: () => void;
  readonly signal: AbortSignal;
  /** Called when the whole body is sent. The header `Trailer` must list the names. */
  readonly trailers?: () => Promise<Readonly<Record<string, string>>>;
}

/**
 * The body is written in small pieces, so that a slow reader does not look idle. The cost per write is about constant, so the pieces grow
 * while the client reads quickly.
 */
const minPieceBytes = 65_536;
const maxPieceBytes = 1_048_576;
/** A write is fast if it takes less than this fraction of the idle timeout. Busy machines delay clients by several hundred milliseconds. */
const fastWriteFraction = 1 / 40;

/**
 * Streams `chunks` as the response body, with backpressure. The headers are sent with the first chunk, so that an earlier error can still
 * set the status. After a later error, the caller must destroy the response, so that it does not look complete.
 *
 * @returns the number of bytes sent.
 */
export async function sendResponse(
  response: ServerResponse,
  headers: Readonly<Record<string, string>>,
  chunks: AsyncIterable<Uint8Array>,
  options: SendOptions,
  clock: Clock,
): Promise<number> {
  const iterator = chunks[Symbol.asyncIterator]();
  let sentBytes = 0;
  let pieceBytes = minPieceBytes;
  try {
    for (;;) {
      const next = await abortable(iterator.next(), options.signal);
      if (!response.headersSent) response.writeHead(options.status ?? 200, headers);
      if (next.done) break;
      for (let at = 0; at < next.value.length; ) {
        const piece = next.value.subarray(at, at + pieceBytes);
        const startedMs = clock.monotonic();
        if (!response.write(piece)) await waitForEvent(response, "drain", options, clock);
        const isFast = clock.monotonic() - startedMs < options.idleTimeoutMs * fastWriteFraction;
        pieceBytes = isFast ? Math.min(pieceBytes * 2, maxPieceBytes) : minPieceBytes;
        at += piece.length;
        sentBytes += piece.length;
      }
    }
  } catch (error) {
    // Not awaited: a source that ignores its signal must not keep the connection open.
    void Promise.resolve(iterator.return?.()).catch(() => {});
    throw error;
  }
  const trailers = await options.trailers?.();
  if (trailers) response.addTrailers(trailers);
  response.end();
  // No other timer watches the client while it reads the last pieces.
  if (!response.writableFinished) await waitForEvent(response, "finish", options, clock);
  return sentBytes;
}

async function waitForEvent(response: ServerResponse, event: "drain" | "finish", options: SendOptions, clock: Clock): Promise<void> {
  using _timer = clock.timer(options.idleTimeoutMs, options.onIdle);
  let onEvent = () => {};
  try {
    await abortable(
      new Promise<void>((resolve) => {
        onEvent = resolve;
        response.once(event, onEvent);
      }),
      options.signal,
    );
  } finally {
    response.off(event, onEvent);
  }
}

/** Responds with one line of text. */
export function sendText(
  { response, headers }: { readonly response: ServerResponse; readonly headers: Readonly<Record<string, string>> },
  status: number,
  message: string,
  extraHeaders: Readonly<Record<string, string>> = {},
): void {
  response.writeHead(status, {
    ...headers,
    "Content-Type": "text/plain; charset=utf-8",
    "X-Content-Type-Options": "nosniff",
    ...extraHeaders,
  });
  response.end(`${message}\n`);
}
