import { createHash } from "node:crypto";
import type { PutObjectCommandOutput, S3Client } from "@aws-sdk/client-s3";
import { isBadDigest, isRefusal, translateS3Error } from "./s3-errors.ts";

interface ContentCheckDeps {
  readonly sdk: typeof import("@aws-sdk/client-s3");
  readonly client: S3Client;
}

/**
 * Tests whether the store refuses an upload whose content does not match the SHA-256 in its header. Many stores ignore the header. Writes
 * to `target` and deletes it. Errors: `store_unavailable`.
 */
export async function verifiesChecksums(
  target: { readonly Bucket: string; readonly Key: string },
  { sdk, client }: ContentCheckDeps,
  signal: AbortSignal,
): Promise<boolean> {
  const digest = createHash("sha256").update("right").digest("base64");
  const put = (Body: string): Promise<PutObjectCommandOutput> =>
    client.send(new sdk.PutObjectCommand({ ...target, Body, ContentLength: 5, ChecksumSHA256: digest }), { abortSignal: signal });
  try {
    // A store that refuses every checksum does not verify any.
    await put("right");
    await put("wrong");
    return false;
  } catch (error) {
    signal.throwIfAborted();
    if (isBadDigest(error)) return true;
    if (isRefusal(error)) return false;
    throw translateS3Error(error, "put", target.Key);
  } finally {
    await client.send(new sdk.DeleteObjectCommand(target), { abortSignal: signal }).catch(() => {});
  }
}
