import { createHash, getFips } from "node:crypto";
import { type FileSlice, withFileBody } from "./file-body.ts";

/**
 * The MD5 of an upload in Base64, with which the store detects damage on the way. Unlike the newer checksums, all stores accept it, and S3's
 * Object Lock requires it. Undefined in FIPS mode, which has no MD5. Errors: `internal` if the file cannot be read.
 */
export async function contentMd5(content: Uint8Array | FileSlice, signal: AbortSignal): Promise<string | undefined> {
  if (getFips() === 1) return undefined;
  const hash = createHash("md5");
  if (content instanceof Uint8Array) return hash.update(content).digest("base64");
  const digest = async (body: AsyncIterable<Uint8Array>) => {
    for await (const chunk of body) {
      signal.throwIfAborted();
      hash.update(chunk);
    }
    return hash.digest("base64");
  };
  return await withFileBody(content, signal, () => {}, digest);
}
