import { promisify } from "node:util";
import { gunzip, inflate } from "node:zlib";
import { CodedError } from "../../../base/index.ts";

const decoders = new Map([
  ["gzip", promisify(gunzip)],
  ["deflate", promisify(inflate)],
]);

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
