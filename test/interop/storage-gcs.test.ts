import { createHash } from "node:crypto";
import { afterAll, beforeAll, describe, expect, test, vi } from "vitest";
import { CodedError, neverAborted, systemClock, systemRandom } from "../../src/base/index.ts";
import { openObjectStore, storeView } from "../../src/objectstore/index.ts";
import { noMetrics } from "../../src/observability/index.ts";
import { objectStoreCompliance } from "../compliance/object-store.ts";
import { runStoreScenario } from "../compliance/store-scenario.ts";
import { checkBucketBackup, oddBackupId } from "../support/backup/bucket-backup.ts";
import { failureOf } from "../support/base/failure-of.ts";
import { GitalyCaller } from "../support/grpc/gitaly-scene.ts";
import { peerSuite } from "../support/project/peer-suite.ts";
import { ServerFixture } from "../support/server/server-fixture.ts";
import { checkDamagedUploads } from "../support/storage/damaged-upload.ts";
import { type FakeGcs, fakeGcsMissing, startFakeGcs } from "../support/storage/fake-gcs-server.ts";
import { checkLargeUpload } from "../support/storage/large-upload.ts";

const deps = { clock: systemClock, random: systemRandom, metrics: noMetrics };
const { missing, required } = peerSuite("fake-gcs-server", fakeGcsMissing);

describe.skipIf(missing !== undefined && !required)("fake-gcs-server", () => {
  let gcs: FakeGcs;
  beforeAll(async () => {
    gcs = await startFakeGcs();
    for (const [name, value] of Object.entries(gcs.env)) vi.stubEnv(name, value);
  });
  afterAll(async () => {
    vi.unstubAllEnvs();
    await gcs?.[Symbol.asyncDispose]();
  });

  objectStoreCompliance("a bucket", async () => {
    const store = await openObjectStore(await gcs.createBucket(), deps);
    return { store, [Symbol.asyncDispose]: async () => await store[Symbol.asyncDispose]() };
  });

  test("nodes serve pushes, LFS objects, forks, garbage collection and cold clones", async () => {
    await runStoreScenario(await gcs.createBucket(), gcs.env);
  });

  test("a large upload repeats only the chunk that failed, and all after a wrong checksum", async () => {
    const requests = await checkLargeUpload(await gcs.createBucket(), gcs.endpoint, ({ headers }) => headers["content-range"]);
    expect(requests.map((range) => Number(/\d+/.exec(range)) / 2 ** 20)).toEqual([0, 32, 32, 64, 0, 32, 64]);
  });

  test("a damaged upload is retried, and never acknowledged", async () => {
    await checkDamagedUploads(await gcs.createBucket(), gcs.endpoint);
  });

  test("a node backs up to a bucket, and restores from it", async () => {
    const { host: bucket } = new URL(await gcs.createBucket());
    vi.stubEnv("STORAGE_EMULATOR_HOST", new URL(gcs.endpoint).host);
    using _unset = { [Symbol.dispose]: () => void vi.stubEnv("STORAGE_EMULATOR_HOST", undefined) };
    const manifests = await checkBucketBackup(`gs://${bucket}?prefix=site/`);
    const { items } = (await (await fetch(`${gcs.endpoint}/storage/v1/b/${bucket}/o`)).json()) as { items: { name: string }[] };
    expect(items.map(({ name }) => name)).toContain(`site/${manifests}/${oddBackupId}.toml`);
  });

  test("LFS objects go through a node that cannot sign URLs, and its status says so", async () => {
    await using store = await openObjectStore(await gcs.createBucket(), deps);
    await using fixture = await ServerFixture.open();
    const failing = () => Promise.reject(new CodedError("store_unavailable", "a role is missing", { op: "sign" }));
    const direct = store.direct && { ...store.direct, signDownload: failing, signUpload: failing };
    const { server } = await fixture.start("node", {}, { objectStore: storeView(store, { direct }) });
    await server.whenReady(neverAborted);
    const node = new GitalyCaller(server.info);
    const url = `${node.urlOf(await node.create())}/info/lfs`;
    const objects = [{ oid: createHash("sha256").update("x").digest("hex"), size: 1 }];
    const hrefOf = async (operation: string) => {
      const headers = { "content-type": "application/vnd.git-lfs+json", accept: "application/vnd.git-lfs+json" };
      const response = await fetch(`${url}/objects/batch`, { method: "POST", headers, body: JSON.stringify({ operation, objects }) });
      const batch = (await response.json()) as { objects: { actions: Record<string, { href: string }> }[] };
      const href = batch.objects[0]?.actions[operation]?.href ?? "";
      expect(href).toContain(url);
      return href;
    };
    expect((await fetch(await hrefOf("upload"), { method: "PUT", body: "x" })).status).toBe(200);
    expect(await (await fetch(await hrefOf("download"))).text()).toBe("x");
    expect((await node.call("gitaly_gossip.v1.ClusterService/Status", {})).checks).toContainEqual(
      expect.objectContaining({ name: "signed_urls", ok: false, message: expect.stringContaining("a role is missing") }),
    );
  });

  test("an object of a missing bucket is not absent", async () => {
    await using store = await openObjectStore(`gs://missing?endpoint=${gcs.endpoint}`, deps, { maxAttempts: 1 });
    expect((await failureOf(store.get("a", 1, neverAborted))).message).toMatch(/the bucket does not exist/);
    expect((await failureOf(store.delete("a", neverAborted))).message).toMatch(/the bucket does not exist/);
  });
});
