import { randomBytes } from "node:crypto";
import * as sdk from "@aws-sdk/client-s3";
import { afterAll, beforeAll, describe, expect, test } from "vitest";
import { neverAborted, systemClock, systemRandom } from "../../src/base/index.ts";
import { openObjectStore, selfTestStore } from "../../src/objectstore/index.ts";
import { removeStaleUploads } from "../../src/objectstore/s3/stale-uploads.ts";
import { noMetrics } from "../../src/observability/index.ts";
import { objectStoreCompliance } from "../compliance/object-store.ts";
import { runStoreScenario } from "../compliance/store-scenario.ts";
import { writeInEveryWay } from "../compliance/store-writes.ts";
import { peerSuite } from "../support/project/peer-suite.ts";
import { minioMissing, startMinio } from "../support/storage/minio.ts";
import type { S3Server } from "../support/storage/s3-server.ts";
import { seaweedfsMissing, startSeaweedfs } from "../support/storage/seaweedfs.ts";

const deps = { clock: systemClock, random: systemRandom, metrics: noMetrics };
const minio = peerSuite("MinIO", minioMissing);
const servers = [
  { name: "MinIO", start: startMinio, race: undefined, ...minio },
  // It takes two seconds for each writer that loses a race.
  { name: "SeaweedFS", start: startSeaweedfs, race: { rounds: 1, writers: 3 }, ...peerSuite("SeaweedFS", seaweedfsMissing) },
];

for (const { name, start, race, missing, required } of servers) {
  describe.skipIf(missing !== undefined && !required)(name, () => {
    let server: S3Server;
    beforeAll(async () => {
      server = await start();
    });
    afterAll(async () => await server?.[Symbol.asyncDispose]());

    const open = async () => {
      const store = await openObjectStore(await server.createBucket(), deps);
      return { store, [Symbol.asyncDispose]: async () => await store[Symbol.asyncDispose]() };
    };
    objectStoreCompliance("a bucket", open, race);

    test("nodes serve pushes, LFS objects, forks, garbage collection and cold clones", async () => {
      await runStoreScenario(await server.createBucket());
    });

    test("the sweep aborts idle multipart uploads, but only below its prefix", async () => {
      const { client } = server;
      const bucket = new URL(await server.createBucket()).hostname;
      for (const Key of ["prefix/a/b", "other/a"]) {
        const { UploadId } = await client.send(new sdk.CreateMultipartUploadCommand({ Bucket: bucket, Key }));
        await client.send(new sdk.UploadPartCommand({ Bucket: bucket, Key, UploadId, PartNumber: 1, Body: "x" }));
      }
      const sweepIn = (hours: number) =>
        removeStaleUploads({ sdk, client, bucket }, "prefix/", Date.now() + hours * 3_600_000, neverAborted);
      expect([await sweepIn(23), await sweepIn(25)]).toEqual([0, 1]);
      const { Uploads } = await client.send(new sdk.ListMultipartUploadsCommand({ Bucket: bucket }));
      expect(Uploads).toMatchObject([{ Key: "other/a" }]);
    });
  });
}

describe.skipIf(minio.missing !== undefined && !minio.required)("MinIO with a KMS key and a region", () => {
  let server: S3Server;
  beforeAll(async () => {
    server = await startMinio({ MINIO_KMS_SECRET_KEY: `git:${randomBytes(32).toString("base64")}`, MINIO_SITE_REGION: "us-east-1" });
  });
  afterAll(async () => await server?.[Symbol.asyncDispose]());

  test("every kind of write is encrypted and retained in a bucket with Object Lock", async () => {
    const url = await server.createBucket({ ObjectLockEnabledForBucket: true });
    const Bucket = new URL(url).hostname;
    const lock = { ObjectLockEnabled: "Enabled", Rule: { DefaultRetention: { Mode: "COMPLIANCE", Days: 1 } } } as const;
    await server.client.send(new sdk.PutObjectLockConfigurationCommand({ Bucket, ObjectLockConfiguration: lock }));
    for (const key of await writeInEveryWay(`${url}&sse=aws:kms&kmsKeyId=git`)) {
      const head = await server.client.send(new sdk.HeadObjectCommand({ Bucket, Key: `prefix/${key}` }));
      expect(head, key).toMatchObject({ ServerSideEncryption: "aws:kms", SSEKMSKeyId: "arn:aws:kms:git", ObjectLockMode: "COMPLIANCE" });
    }
  });

  test.each([
    ["region=us-east-1", "region=eu-north-1", "set region=us-east-1"],
    ["@gitaly-test-", "@absent-", "bucket does not exist"],
    [":test-secret-key", ":wrong", "does not accept this node's secret key"],
    ["?", "?kmsKeyId=absent&", "cannot use the KMS key"],
  ])("the self-test explains a URL in which %s is %s", async (right, wrong, explanation) => {
    await using store = await openObjectStore((await server.createBucket()).replace(right, wrong), deps, { maxAttempts: 1 });
    expect((await selfTestStore({ ...deps, store }, { selfTestTimeoutMs: 60_000 }, neverAborted)).message).toContain(explanation);
  });
});
