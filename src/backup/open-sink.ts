import { resolve } from "node:path";
import { fileURLToPath } from "node:url";
import { type OpenObjectStoreDeps, openForeignBucket } from "../objectstore/index.ts";
import { BucketSink, rethrowForBackups } from "./bucket-sink.ts";
import { DirectorySink } from "./directory-sink.ts";
import { bucketOf } from "./go-cloud-url.ts";
import type { Sink } from "./sink.ts";

/**
 * Opens the sink that a Go CDK URL names, as Gitaly reads it: a path, `file:///DIR`, `s3://BUCKET`, `gs://BUCKET` or `azblob://CONTAINER`.
 * Sends no request. Errors: `bad_config`.
 */
export async function openSink(url: string, tempDir: string, deps: OpenObjectStoreDeps): Promise<Sink> {
  if (!/^[a-z][a-z0-9+.-]*:/i.test(url)) return new DirectorySink(resolve(url), deps);
  const parsed = URL.canParse(url) ? new URL(url) : undefined;
  if (parsed?.protocol === "file:") return new DirectorySink(resolve(fileURLToPath(`file://${parsed.pathname}`)), deps);
  const bucket = bucketOf(parsed, process.env);
  const store = await openForeignBucket(bucket.url, bucket.env, deps).catch(rethrowForBackups);
  return new BucketSink({ prefix: parsed?.searchParams.get("prefix") ?? "", tempDir, isAzure: bucket.url.protocol === "azblob:" }, store);
}
