import { readdir } from "node:fs/promises";
import { join } from "node:path";
import { expect, test } from "vitest";
import { abortable, CodedError, neverAborted } from "../../../src/base/index.ts";
import type { RepositoryCache } from "../../../src/cache/index.ts";
import { deferred } from "../../support/base/deferred.ts";
import { until } from "../../support/base/until.ts";
import { CacheFixture, packFiles, packOf, readPacks as read } from "../../support/cache/cache-fixture.ts";
import { RangedStore, repositoryOfSize } from "../../support/storage/ranged-store.ts";
import { provenStorage } from "../../support/storage/scratch-storage.ts";

const mib = 1024 ** 2;

/** A repository of 4 MiB, whose download waits at 3 MiB until `gate` is resolved. */
async function setUp() {
  const fixture = await CacheFixture.create();
  const store = new RangedStore();
  const storage = provenStorage(store);
  const { generation } = await repositoryOfSize(storage, fixture.base, 4 * mib);
  const [reached, gate] = [deferred(), deferred()];
  store.beforeChunk = async (offset, signal) => {
    if (offset !== 3 * mib) return;
    reached.resolve();
    await abortable(gate.promise, signal);
  };
  const open = (options: Parameters<CacheFixture["open"]>[0] = {}) => fixture.open(options, { storage });
  return { fixture, store, generation, reached: reached.promise, gate, open, [Symbol.asyncDispose]: () => fixture[Symbol.asyncDispose]() };
}

/** Begins a read, and gives up once `when` has resolved. */
async function giveUp(cache: RepositoryCache, when: Promise<unknown>, path = "a.git"): Promise<void> {
  await using pin = await cache.acquire(path, neverAborted);
  const caller = new AbortController();
  const snapshot = pin.snapshot(caller.signal);
  await when;
  caller.abort(new Error("deadline"));
  await expect(snapshot).rejects.toThrow("deadline");
}

test("callers that give up cause one download, which completes without them", async () => {
  await using scene = await setUp();
  await using cache = await scene.open();
  for (let i = 0; i < 3; i++) await giveUp(cache, scene.reached);
  scene.gate.resolve();
  await until("the pack is cached", async () => cache.sizeBytes > 4 * mib);
  expect(await read(cache)).toHaveLength(2);
  expect([scene.store.starts, scene.store.sentBytes]).toEqual([[0], 4 * mib]);
});

test("the download of a ref table outlives its caller too, and ends at shutdown", async () => {
  await using scene = await setUp();
  {
    await using cache = await scene.open();
    const caller = new AbortController();
    // The cache treats any artifact alike.
    const opened = cache.refTables.open(scene.generation, packOf(scene.generation), () => {}, caller.signal);
    await scene.reached;
    caller.abort(new Error("deadline"));
    await expect(opened).rejects.toThrow("deadline");
    await new Promise(setImmediate);
    expect(scene.store.openStreams).toBe(1);
  }
  expect(scene.store.openStreams).toBe(0);
});

test("beyond the limit, a fill ends with its last caller", async () => {
  await using fixture = await CacheFixture.create();
  await using cache = await fixture.open({ maxDetachedFills: 2 });
  const signals: AbortSignal[] = [];
  for (const path of ["a.git", "b.git", "c.git"]) {
    fixture.storage.commit(path, { packs: [packFiles(path)] });
    const started = deferred();
    fixture.storage.beforeFetch = async ({ name }, _, signal) => {
      if (!name.endsWith(".pack")) return;
      signals.push(signal);
      started.resolve();
      await abortable(deferred().promise, signal);
    };
    await giveUp(cache, started.promise, path);
  }
  expect(signals.map(({ aborted }) => aborted)).toEqual([false, false, true]);
});

test("large downloads leave permits for a small repository", async () => {
  await using fixture = await CacheFixture.create();
  const { storage } = fixture;
  const { packs } = storage.commit("packs.git", { packs: Array.from({ length: 16 }, (_, i) => packFiles(`${i}`)) });
  storage.commit("large.git", { keep: packs.map((pack) => ({ ...pack, pack: { ...pack.pack, sizeBytes: 16 * mib } })) });
  storage.commit("a.git", { packs: [packFiles("small")] });
  let running = 0;
  storage.beforeFetch = async ({ sizeBytes }, _, signal) => {
    if (sizeBytes < mib) return;
    running++;
    await abortable(deferred().promise, signal);
  };
  await using cache = await fixture.open();
  const started = until("the large downloads run", async () => running >= 8);
  await giveUp(cache, started, "large.git");
  expect(await read(cache)).toHaveLength(3);
  expect(running).toBe(8);
});

test("after a failed fill, the next read downloads only the rest", async () => {
  await using scene = await setUp();
  await using cache = await scene.open();
  scene.store.beforeChunk = (offset) => {
    if (offset === 3 * mib) throw new CodedError("store_unavailable", "the store is down");
  };
  await expect(read(cache)).rejects.toMatchObject({ code: "store_unavailable" });
  scene.store.beforeChunk = () => {};
  expect(await read(cache)).toHaveLength(2);
  expect([scene.store.starts, scene.store.sentBytes]).toEqual([[0, 3 * mib], 4 * mib]);
  expect(Math.floor(cache.sizeBytes / mib)).toBe(4);
});

/** Shuts a cache down while a fill runs without a caller. */
async function interrupt(scene: Awaited<ReturnType<typeof setUp>>): Promise<void> {
  await using cache = await scene.open();
  await giveUp(cache, scene.reached);
  scene.store.beforeChunk = () => {};
}

test("a shutdown ends a fill, and the next process resumes it", async () => {
  await using scene = await setUp();
  await interrupt(scene);
  expect(scene.store.openStreams).toBe(0);
  await using cache = await scene.open();
  expect(await read(cache)).toHaveLength(2);
  expect([scene.store.starts, scene.store.sentBytes]).toEqual([[0, 3 * mib], 4 * mib]);
});

test("a partial download counts as cached, and a purge removes it", async () => {
  await using scene = await setUp();
  await interrupt(scene);
  await using cache = await scene.open();
  expect(cache.sizeBytes).toBeGreaterThanOrEqual(3 * mib);
  expect(await cache.purge({ repoIds: new Set([scene.generation.repoId]), storedNames: async () => new Set() }, neverAborted)).toBe(0);
  const left = await readdir(join(scene.fixture.base, "cache"), { recursive: true, withFileTypes: true });
  expect(left.filter((entry) => entry.isFile())).toEqual([]);
});

test("a purge does not wait for the fill of another repository", async () => {
  await using scene = await setUp();
  await using cache = await scene.open();
  await giveUp(cache, scene.reached);
  expect(await cache.purge({ repoIds: new Set(["0".repeat(32)]), storedNames: async () => new Set() }, neverAborted)).toBe(0);
  expect(scene.store.openStreams).toBe(1);
});

test("a prefetch downloads nothing if the missing packs exceed its budget", async () => {
  await using fixture = await CacheFixture.create();
  await using cache = await fixture.open();
  fixture.storage.commit("a.git", { packs: [packFiles("1", 5000)] });
  await expect(cache.fill("a.git", neverAborted, 2000)).rejects.toMatchObject({ code: "limit_exceeded" });
  expect(fixture.storage.fetches).toEqual([]);
  await read(cache);
  fixture.storage.commit("a.git", { packs: [packFiles("2", 1000)] });
  expect(await cache.fill("a.git", neverAborted, 2000)).toBeGreaterThan(1000);
});

test("a fill with a caller overtakes the queued downloads of an abandoned one", async () => {
  await using fixture = await CacheFixture.create();
  const { storage } = fixture;
  storage.commit("abandoned.git", { packs: Array.from({ length: 30 }, (_, i) => packFiles(`${i}`)) });
  const { repoId } = storage.commit("a.git", { packs: [packFiles("a")] });
  const [started, gate] = [deferred(), deferred()];
  storage.beforeFetch = async (_artifact, _file, signal) => {
    started.resolve();
    await abortable(gate.promise, signal);
  };
  await using cache = await fixture.open({ maxFills: 1 });
  await giveUp(cache, started.promise, "abandoned.git");
  const reading = read(cache);
  gate.resolve();
  await reading;
  // In FIFO order, all 90 files of the abandoned fill would come first.
  expect(storage.fetches.findIndex((name) => name.startsWith(repoId))).toBeLessThan(60);
});
