import { writeFile } from "node:fs/promises";
import { join } from "node:path";
import { afterEach, expect, test, vi } from "vitest";
import { neverAborted, systemClock, systemRandom } from "../../../src/base/index.ts";
import { openObjectStore, selfTestStore } from "../../../src/objectstore/index.ts";
import { noMetrics } from "../../../src/observability/index.ts";
import { tempDir } from "../../support/base/temp-dir.ts";
import { MemoryObjectStore } from "../../support/storage/memory-object-store.ts";
import { type S3Fault, startS3Front } from "../../support/storage/s3-front.ts";
import { provenStorage, push } from "../../support/storage/scratch-storage.ts";

const deps = { clock: systemClock, random: systemRandom, metrics: noMetrics };
afterEach(() => vi.unstubAllEnvs());

/** A bucket whose client finds its credentials in a file, as the AWS tools do. */
async function setUp() {
  const dir = await tempDir();
  const file = join(dir.path, "credentials");
  const useKey = (key: string) => writeFile(file, `[default]\naws_access_key_id = ${key}\naws_secret_access_key = secret-of-${key}\n`);
  await useKey("first");
  for (const name of ["AWS_ACCESS_KEY_ID", "AWS_SECRET_ACCESS_KEY", "AWS_PROFILE"]) vi.stubEnv(name, undefined);
  vi.stubEnv("AWS_SHARED_CREDENTIALS_FILE", file);
  vi.stubEnv("AWS_CONFIG_FILE", join(dir.path, "none"));
  let accepted = "first";
  let requests = 0;
  const front = await startS3Front({
    store: new MemoryObjectStore(),
    accessKey: () => accepted,
    fault: () => {
      requests++;
      return undefined;
    },
  });
  const store = await openObjectStore(front.url.replace(/test-key:.*@/, ""), deps);
  return {
    store,
    useKey,
    requests: () => requests,
    accept: (key: string) => {
      accepted = key;
    },
    [Symbol.asyncDispose]: async () => {
      await store[Symbol.asyncDispose]();
      await front[Symbol.asyncDispose]();
      await dir[Symbol.asyncDispose]();
    },
  };
}

test("credentials that are replaced in their file are used without a restart, by reads and pushes alike", async () => {
  await using s3 = await setUp();
  await using storage = provenStorage(s3.store);
  const base = await storage.create("a", { objectFormat: "sha1", head: "refs/heads/main" }, neverAborted);
  await s3.useKey("second");
  s3.accept("second");
  const before = s3.requests();
  await Promise.all(Array.from({ length: 20 }, () => s3.store.get("a", 1, neverAborted)));
  // Each request was refused at most once.
  expect(s3.requests() - before).toBeLessThanOrEqual(40);
  const { results } = await push(storage, base, ["main 0 1"]);
  expect(results).toMatchObject([{ status: "ok" }]);
});

test("refused credentials are an outage that names them, never an empty or a read-only store", async () => {
  await using s3 = await setUp();
  s3.accept("second");
  const problem = "the object store does not know this node's access key; check the key and the endpoint";
  await expect(s3.store.get("a", 1, neverAborted)).rejects.toMatchObject({ code: "store_unavailable", message: problem });
  expect(s3.store.lastError).toBe(problem);
  const health = await selfTestStore({ store: s3.store, ...deps }, { selfTestTimeoutMs: 10_000 }, neverAborted);
  expect(health).toMatchObject({ state: "unproven", message: expect.stringContaining("403 InvalidAccessKeyId") });
});

test("credentials that have expired are named, and requests succeed once they are renewed", async () => {
  let fault: S3Fault | undefined = "expiredToken";
  await using front = await startS3Front({ store: new MemoryObjectStore(), fault: () => fault });
  await using store = await openObjectStore(front.url, deps);
  const problem = "this node's credentials for the object store have expired; renew them";
  await expect(store.get("a", 1, neverAborted)).rejects.toMatchObject({ code: "store_unavailable", message: problem });
  fault = undefined;
  expect(await store.get("a", 1, neverAborted)).toBeUndefined();
  expect(store.lastError).toBe("");
});

test("a clock that is wrong by 20 minutes is corrected for all requests, also for those that run together", async () => {
  await using front = await startS3Front({ store: new MemoryObjectStore(), now: () => Date.now() + 20 * 60_000 });
  await using store = await openObjectStore(front.url, deps);
  const answers = await Promise.all(Array.from({ length: 10 }, (_, i) => store.get(`a/${i}`, 1, neverAborted)));
  expect(answers).toEqual(Array.from({ length: 10 }));
  expect(await store.createIfAbsent("a/b", Buffer.from("x"), neverAborted)).toEqual({ outcome: "created" });
});
