import { afterAll, beforeAll, describe, expect, test, vi } from "vitest";
import { neverAborted, systemClock, systemRandom } from "../../src/base/index.ts";
import { openObjectStore } from "../../src/objectstore/index.ts";
import { noMetrics } from "../../src/observability/index.ts";
import { objectStoreCompliance } from "../compliance/object-store.ts";
import { runStoreScenario } from "../compliance/store-scenario.ts";
import { failureOf } from "../support/base/failure-of.ts";
import { peerSuite } from "../support/project/peer-suite.ts";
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

  test("a large upload repeats only the chunk that failed", async () => {
    const requests = await checkLargeUpload(await gcs.createBucket(), gcs.endpoint, ({ headers }) => headers["content-range"]);
    expect(requests.map((range) => Number(/\d+/.exec(range)) / 2 ** 20)).toEqual([0, 32, 32, 64]);
  });

  test("an object of a missing bucket is not absent", async () => {
    await using store = await openObjectStore(`gs://missing?endpoint=${gcs.endpoint}`, deps, { maxAttempts: 1 });
    expect((await failureOf(store.get("a", 1, neverAborted))).message).toMatch(/the bucket does not exist/);
    expect((await failureOf(store.delete("a", neverAborted))).message).toMatch(/the bucket does not exist/);
  });
});
