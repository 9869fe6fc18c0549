import { readFile, stat, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { expect, test } from "vitest";
import { abortable, type Clock, CodedError, neverAborted, systemClock } from "../../../src/base/index.ts";
import { deferred } from "../../support/base/deferred.ts";
import { SimClock } from "../../support/base/sim-clock.ts";
import { tempDir } from "../../support/base/temp-dir.ts";
import { until } from "../../support/base/until.ts";
import { packOf } from "../../support/cache/cache-fixture.ts";
import { RangedStore, repositoryOfSize } from "../../support/storage/ranged-store.ts";
import { provenStorage } from "../../support/storage/scratch-storage.ts";

const mib = 1024 ** 2;
const broken = (transient: boolean) => new CodedError("store_unavailable", "broken", { transient });

async function setUp(sizeBytes: number, clock: Clock = { ...systemClock, sleep: async () => {} }) {
  const dir = await tempDir();
  const store = new RangedStore();
  const storage = provenStorage(store, {}, { clock });
  const { generation, content } = await repositoryOfSize(storage, dir.path, sizeBytes);
  const file = join(dir.path, "fetched");
  return {
    store,
    file,
    content,
    fetch: (to = file, signal = neverAborted) => storage.fetchArtifact(generation, packOf(generation), to, signal, { resumable: true }),
    isWhole: async () => (await readFile(file)).equals(content),
    [Symbol.asyncDispose]: () => dir[Symbol.asyncDispose](),
  };
}

test("a large artifact is read once, over 8 connections, and all downloads of a node share 16 extra connections", async () => {
  await using scene = await setUp(72 * mib + 5);
  const { store } = scene;
  await scene.fetch();
  expect(await scene.isWhole()).toBe(true);
  expect([store.starts.length, store.maxOpenStreams, store.sentBytes]).toEqual([10, 8, scene.content.length]);

  const leaving = new AbortController();
  store.beforeChunk = (_, signal) => abortable(deferred().promise, signal);
  const fetches = Promise.allSettled([1, 2, 3, 4].map((i) => scene.fetch(scene.file + i, leaving.signal)));
  await until("all permits are in use", async () => store.openStreams >= 20);
  leaving.abort(new Error("left"));
  await fetches;
  expect([store.maxOpenStreams, store.openStreams]).toEqual([20, 0]);
});

test("a range whose connection breaks resumes at that byte", async () => {
  await using scene = await setUp(17 * mib);
  const breaks = new Set([9.5 * mib]);
  scene.store.beforeChunk = (offset) => {
    if (breaks.delete(offset)) throw broken(true);
  };
  await scene.fetch();
  expect(await scene.isWhole()).toBe(true);
  expect(scene.store.starts.map((start) => start / mib).sort((a, b) => a - b)).toEqual([0, 8, 9.5, 16]);
  expect(scene.store.sentBytes).toBe(17 * mib);
});

test("a failed download leaves the prefix before its first gap, and the next one fetches only the rest", async () => {
  await using scene = await setUp(17 * mib);
  const { store } = scene;
  store.beforeChunk = async (offset) => {
    if (offset !== 10 * mib) return;
    await until("the other ranges are complete", async () => store.openStreams === 1);
    throw broken(false);
  };
  await expect(scene.fetch()).rejects.toMatchObject({ code: "store_unavailable" });
  expect((await stat(scene.file)).size).toBe(10 * mib);
  store.beforeChunk = () => {};
  store.sentBytes = 0;
  await scene.fetch();
  expect([await scene.isWhole(), store.sentBytes]).toEqual([true, 7 * mib]);
});

test.each([
  ["a wrong prefix", (content: Buffer) => Buffer.alloc(content.length / 2), 1.5],
  ["too many bytes", (content: Buffer) => Buffer.concat([content, content]), 1],
  ["the whole artifact", (content: Buffer) => content, 0],
])("a file with %s ends as the artifact", async (_, before, downloads) => {
  await using scene = await setUp(mib);
  await writeFile(scene.file, before(scene.content));
  await scene.fetch();
  expect([await scene.isWhole(), scene.store.sentBytes]).toEqual([true, downloads * mib]);
});

test("a truncated object is corrupt, whichever range notices it first", async () => {
  await using scene = await setUp(17 * mib);
  for (const [key, stored] of scene.store.objects)
    if (key.endsWith(".pack")) scene.store.objects.set(key, { ...stored, bytes: stored.bytes.subarray(0, mib) });
  await expect(scene.fetch()).rejects.toMatchObject({ code: "corrupt" });
});

test("a download that only trickles fails after four connections", async () => {
  const clock = new SimClock();
  await using scene = await setUp(2 * mib, clock);
  scene.store.beforeChunk = (_, signal) => clock.sleep(25_000, signal);
  let failure: unknown;
  const fetched = scene.fetch().catch((error: unknown) => {
    failure = error;
  });
  await until("the download has failed", async () => {
    await clock.advance(60_000);
    return failure !== undefined;
  });
  await fetched;
  expect(failure).toMatchObject({ code: "store_unavailable", message: "the object store sends too slowly" });
  expect(scene.store.starts).toHaveLength(4);
});
