import { promisify } from "node:util";
import { gunzip, inflate } from "node:zlib";
import { CodedError, type MemoryReservation, type Steps } from "../../../base/index.ts";
import type { RequestReader } from "../../../proto/index.ts";

const decoders = new Map([
  ["gzip", promisify(gunzip)],
  ["deflate", promisify(inflate)],
]);

/** How a method's request messages are decoded. */
export interface RequestFormat extends RequestReader {
  /** The header `grpc-encoding`. */
  readonly encoding: string | undefined;
  readonly maxBytes: number;
}

/** A message of 4 MiB holds 100,000 object ids or 40,000 ref updates, but two million empty items. */
const maxFields = 200_000;
/** What a decoded field takes in memory beside its bytes. */
const fieldOverheadBytes = 200;
/** The fields of a shorter message cannot take much memory. */
const maxUncountedBytes = 512;
/** Most compressed messages are this small, and need not reserve memory for the largest one. */
const usualBytes = 32 * 1024;

/** Decodes a message, and adds what its fields take to `memory`. Errors: `limit_exceeded`, `protocol_error`. */
export function* decodeRequest(bytes: Buffer, format: RequestFormat, memory: MemoryReservation): Steps<object> {
  try {
    if (bytes.length > maxUncountedBytes) {
      const fields = yield* format.countFields(bytes, maxFields);
      if (fields > maxFields) throw new CodedError("limit_exceeded", `a request message may have at most ${maxFields} fields and items`);
      memory.grow(fields * fieldOverheadBytes);
    }
    return yield* format.decode(bytes);
  } catch (cause) {
    if (CodedError.is(cause)) throw cause;
    throw new CodedError("protocol_error", "the request message cannot be decoded", {}, { cause });
  }
}

/** Decompresses a message, and adds its size to `memory` before it takes that much. Errors: those of `decompress` and of `memory`. */
export async function decompressRequest(bytes: Buffer, { encoding, maxBytes }: RequestFormat, memory: MemoryReservation): Promise<Buffer> {
  const within = async (limit: number) => {
    memory.grow(limit);
    const plain = await decompress(bytes, encoding, limit);
    memory.shrink(limit - plain.length);
    return plain;
  };
  return await within(Math.min(usualBytes, maxBytes)).catch((error: unknown) => {
    if (!CodedError.is(error, "limit_exceeded") || error.retryAfterMs !== undefined || maxBytes <= usualBytes) throw error;
    return within(maxBytes);
  });
}

/** The value of the `grpc-accept-encoding` header. */
export const acceptedEncodings: string = ["identity", ...decoders.keys()].join(",");

/** Decompresses a message to at most `maxBytes`. Errors: `not_built_yet` for an unknown encoding, `limit_exceeded`, `protocol_error`. */
export async function decompress(bytes: Uint8Array, encoding: string | undefined, maxBytes: number): Promise<Buffer> {
  const decode = decoders.get(encoding ?? "");
  if (!decode) {
    const fields = { encoding: encoding?.slice(0, 40), accepted: acceptedEncodings };
    throw new CodedError("not_built_yet", "the request message has an unknown compression", fields);
  }
  try {
    return await decode(bytes, { maxOutputLength: maxBytes });
  } catch (cause) {
    if ((cause as { code?: unknown }).code === "ERR_BUFFER_TOO_LARGE") {
      throw new CodedError("limit_exceeded", "the request message is too long once it is decompressed", { maxBytes });
    }
    throw new CodedError("protocol_error", "the request message cannot be decompressed", {}, { cause });
  }
}
