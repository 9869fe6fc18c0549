import { createHash, getFips } from "node:crypto";
import { type FileSlice, withFileBody } from "../common/file-body.ts";

/**
 * The `Content-MD5` of an upload, without which a bucket with Object Lock retention refuses it. Unlike the newer checksum headers, all
 * stores accept it. Undefined in FIPS mode, which has no MD5. Errors: `internal` if the file cannot be read.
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
