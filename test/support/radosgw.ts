import { randomUUID } from "node:crypto";
import { CreateBucketCommand, S3Client } from "@aws-sdk/client-s3";
import { accessKey, type Ceph, secretKey, startCeph } from "./ceph.ts";
import { sharedCephEndpoint } from "./shared-fixtures.ts";

export { cephMissing as radosgwMissing } from "./ceph.ts";

export interface RadosGateway extends AsyncDisposable {
  readonly endpoint: string;
  readonly accessKey: string;
  readonly secretKey: string;
  /** The bucket, with credentials, for `openObjectStore`. */
  readonly url: string;
}

/** A new, empty bucket on Ceph's S3 gateway. Test files share one Ceph; outside the test runner, each call starts its own. */
export async function startRadosgw(): Promise<RadosGateway> {
  const shared = await sharedCephEndpoint();
  const ceph: Ceph = shared === undefined ? await startCeph() : { endpoint: shared, [Symbol.asyncDispose]: async () => {} };
  const bucket = `gitaly-test-${randomUUID().slice(0, 8)}`;
  try {
    await createBucket(ceph.endpoint, bucket);
  } catch (error) {
    await ceph[Symbol.asyncDispose]();
    throw error;
  }
  const query = `endpoint=${encodeURIComponent(ceph.endpoint)}&region=us-east-1`;
  return { ...ceph, accessKey, secretKey, url: `s3://${accessKey}:${secretKey}@${bucket}/prefix?${query}` };
}

async function createBucket(endpoint: string, bucket: string): Promise<void> {
  process.env["AWS_SDK_JS_NODE_VERSION_SUPPORT_WARNING_DISABLED"] = "true";
  const client = new S3Client({
    endpoint,
    region: "us-east-1",
    forcePathStyle: true,
    credentials: { accessKeyId: accessKey, secretAccessKey: secretKey },
    requestChecksumCalculation: "WHEN_REQUIRED",
  });
  try {
    await client.send(new CreateBucketCommand({ Bucket: bucket }));
  } finally {
    client.destroy();
  }
}
