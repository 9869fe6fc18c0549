import type { IncomingMessage } from "node:http";
import { pipeline, type Readable } from "node:stream";
import { createGunzip } from "node:zlib";
import { type Clock, CodedError, errnoOf } from "../../base/index.ts";

export interface RequestBodyOptions {
  /** `onIdle` is called if the client sends nothing for this long. */
  readonly idleTimeoutMs: number;
  /** Maximum inflated size of a compressed body. */
  readonly maxInflatedBytes: number;
  readonly onIdle: () => void;
}

/**
 * Yields the bytes of a request's body and inflates them if they are compressed. If the reader stops early, the connection stays open for
 * the response. Errors: `invalid_argument`, `limit_exceeded`.
 */
export function requestBody(request: IncomingMessage, options: RequestBodyOptions, clock: Clock): AsyncIterable<Uint8Array> {
  const encoding = (request.headers["content-encoding"] ?? "identity").trim().toLowerCase();
  if (encoding === "identity") return withIdleTimeout(request, options, clock);
  if (encoding === "gzip" || encoding === "x-gzip") return inflated(request, options, clock);
  throw new CodedError("invalid_argument", "content encoding is not gzip", { encoding: encoding.slice(0, 100) });
}

async function* withIdleTimeout(stream: Readable, options: RequestBodyOptions, clock: Clock): AsyncGenerator<Uint8Array> {
  const chunks = stream.iterator({ destroyOnReturn: false });
  try {
    for (;;) {
      const timer = clock.timer(options.idleTimeoutMs, options.onIdle);
      // The timer stops before the reader gets the chunk, because the reader's work is no idle time of the client.
      const next = await chunks.next().finally(() => timer[Symbol.dispose]());
      if (next.done) return;
      yield next.value as Uint8Array;
    }
  } finally {
    await chunks.return?.();
  }
}

async function* inflated(request: IncomingMessage, options: RequestBodyOptions, clock: Clock): AsyncGenerator<Uint8Array> {
  const gunzip = createGunzip();
  const feeding = pipeline(request.iterator({ destroyOnReturn: false }), gunzip, () => {});
  let inflatedBytes = 0;
  try {
    for await (const chunk of withIdleTimeout(feeding, options, clock)) {
      inflatedBytes += chunk.length;
      if (inflatedBytes > options.maxInflatedBytes) {
        throw new CodedError("limit_exceeded", `request body is too large once inflated: the limit is ${options.maxInflatedBytes} bytes`, {
          maxInflatedBytes: options.maxInflatedBytes,
        });
      }
      yield chunk;
    }
  } catch (error) {
    if (!errnoOf(error)?.startsWith("Z_")) throw error;
    throw new CodedError("invalid_argument", "request body is not valid gzip", {}, { cause: error });
  } finally {
    gunzip.destroy();
  }
}
