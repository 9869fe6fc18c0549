import { CodedError, type MemoryReservation, type Steps } from "../../../base/index.ts";
import type { RequestReader } from "../../../proto/index.ts";
import { decompress } from "./decompress.ts";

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
