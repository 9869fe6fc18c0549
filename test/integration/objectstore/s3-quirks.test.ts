import { expect, test } from "vitest";
import { neverAborted, systemClock, systemRandom } from "../../../src/base/index.ts";
import { openObjectStore, selfTestStore } from "../../../src/objectstore/index.ts";
import { noMetrics } from "../../../src/observability/index.ts";
import { objectStoreCompliance } from "../../compliance/object-store.ts";
import { runStoreScenario } from "../../compliance/store-scenario.ts";
import { writeInEveryWay } from "../../compliance/store-writes.ts";
import { gitLfsMissing } from "../../support/lfs/git-lfs.ts";
import { MemoryObjectStore } from "../../support/storage/memory-object-store.ts";
import { startS3Front } from "../../support/storage/s3-front.ts";
import { startQuirkyS3Front } from "../../support/storage/s3-front-quirks.ts";

const deps = { clock: systemClock, random: systemRandom, metrics: noMetrics };

objectStoreCompliance("a bucket with short and empty pages, another order and per-key throttling", async () => {
  const front = await startQuirkyS3Front();
  const store = await openObjectStore(front.url, deps);
  return {
    store,
    [Symbol.asyncDispose]: async () => {
      await store[Symbol.asyncDispose]();
      await front[Symbol.asyncDispose]();
    },
  };
});

test.skipIf(gitLfsMissing() !== undefined)(
  "nodes serve pushes, LFS objects, forks, garbage collection and cold clones from it",
  async () => {
    await using front = await startQuirkyS3Front();
    await runStoreScenario(front.url);
  },
);

test("the check for checksum support writes no key twice, and leaves nothing behind", async () => {
  const memory = new MemoryObjectStore();
  const written: string[] = [];
  const fault = (method: string, key: string) => void (method === "PUT" && written.push(key));
  await using front = await startS3Front({ store: memory, fault });
  await using store = await openObjectStore(front.url, deps);
  expect(await store.direct?.checksContent(neverAborted)).toBe(false);
  expect([written.length, new Set(written).size, memory.objects.size]).toEqual([2, 2, 0]);
});

test("throttling does not hide that a store ignores If-None-Match", async () => {
  let puts = 0;
  const fault = (method: string) => (method !== "PUT" ? undefined : [1, 3].includes(++puts) ? "ignoreCondition" : "error429");
  await using front = await startS3Front({ store: new MemoryObjectStore(), fault });
  await using store = await openObjectStore(front.url, deps);
  expect(await selfTestStore({ ...deps, store }, { selfTestTimeoutMs: 10_000 }, neverAborted)).toMatchObject({ state: "read_only" });
});

test("an error in a response with status 200 is an error, also if a newline follows it", async () => {
  await using front = await startS3Front({ store: new MemoryObjectStore(), fault: () => "error200" });
  await using store = await openObjectStore(front.url, deps);
  expect(await store.createIfAbsent("a", Buffer.from("x"), neverAborted)).toMatchObject({ outcome: "unknown" });
});

test("a bucket that requires Content-MD5 and an encryption header accepts every kind of write", async () => {
  const kmsKeyId = "arn:aws:kms:eu-north-1:111122223333:alias/git";
  await using front = await startS3Front({ store: new MemoryObjectStore(), checkContent: true, objectLock: true, kmsKeyId });
  await writeInEveryWay(`${front.url}&kmsKeyId=${kmsKeyId}`);
  await using store = await openObjectStore(front.url, deps);
  await expect(store.put("a", Buffer.from("x"), neverAborted)).rejects.toThrow("add sse= to the URL");
});
