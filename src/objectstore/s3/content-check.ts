import { createHash } from "node:crypto";
import type { S3Client } from "@aws-sdk/client-s3";
import type { S3Encryption } from "./encryption.ts";
import { isBadDigest, isRefusal, translateS3Error } from "./errors.ts";

interface ContentCheckDeps {
  readonly sdk: typeof import("@aws-sdk/client-s3");
  readonly client: S3Client;
  readonly encryption: S3Encryption;
  readonly at: (key: string) => { readonly Bucket: string; readonly Key: string };
}

/**
 * Tests whether the store refuses an upload whose content does not match the SHA-256 in its header. Many stores ignore the header. Writes
 * two keys below `prefix`, since some stores throttle a second write of one key, and deletes them. Errors: `store_unavailable`.
 */
export async function verifiesChecksums(prefix: string, deps: ContentCheckDeps, signal: AbortSignal): Promise<boolean> {
  const { sdk, client, encryption, at } = deps;
  const ChecksumSHA256 = createHash("sha256").update("right").digest("base64");
  // A store that refuses every checksum does not verify any.
  const contents = ["right", "wrong"];
  try {
    for (const Body of contents) {
      const input = { ...at(prefix + Body), ...encryption, Body, ContentLength: Body.length, ChecksumSHA256 };
      await client.send(new sdk.PutObjectCommand(input), { abortSignal: signal });
    }
    return false;
  } catch (error) {
    signal.throwIfAborted();
    if (isBadDigest(error)) return true;
    if (isRefusal(error)) return false;
    throw translateS3Error(error, "put", prefix);
  } finally {
    await Promise.allSettled(contents.map((name) => client.send(new sdk.DeleteObjectCommand(at(prefix + name)), { abortSignal: signal })));
  }
}
