import { expect, test } from "vitest";
import { afterPollPhase, neverAborted } from "../../../src/base/index.ts";
import type { Generation, RepositoryStorage } from "../../../src/storage/index.ts";
import { encodeGeneration } from "../../../src/storage/records/generation-codec.ts";
import { slotKey } from "../../../src/storage/records/keys.ts";
import { successor } from "../../../src/storage/records/successor.ts";
import { SimClock } from "../../support/base/sim-clock.ts";
import { MemoryObjectStore } from "../../support/storage/memory-object-store.ts";
import { provenStorage, push } from "../../support/storage/scratch-storage.ts";

const create = (storage: RepositoryStorage) => storage.create("a/b.git", { objectFormat: "sha1", head: "refs/heads/main" }, neverAborted);
const newest = async (storage: RepositoryStorage) => (await storage.newest("a/b.git", neverAborted)) as Generation;

test("a reader that is far behind lists the newest slot instead of reading slot by slot", async () => {
  const store = new MemoryObjectStore();
  await using a = provenStorage(store);
  const other = new MemoryObjectStore({}, store.objects);
  await using b = provenStorage(other);
  let generation = await create(a);
  await newest(b);
  for (let i = 0; i < 30; i++) generation = (await push(a, generation, [`b${i} 0 1`])).generation;
  other.requests.splice(0);
  expect(await newest(b)).toEqual(generation);
  expect(other.requests.map(({ op }) => op)).toEqual([...Array.from({ length: 8 }, () => "get"), "list", "get"]);
});

test("a reader that is seven generations behind needs three round trips", async () => {
  const store = new MemoryObjectStore();
  await using a = provenStorage(store);
  const clock = new SimClock();
  const slow = new MemoryObjectStore({ intercept: () => clock.sleep(20, neverAborted).then(() => undefined) }, store.objects);
  await using b = provenStorage(slow);
  let generation = await create(a);
  await clock.until(newest(b));
  for (let i = 0; i < 7; i++) generation = (await push(a, generation, [`b${i} 0 1`])).generation;
  const startMs = clock.monotonic();
  expect(await clock.until(newest(b))).toEqual(generation);
  expect(clock.monotonic() - startMs).toBe(60);
});

test("a read sends its own probe at once; beyond 16 concurrent ones, reads share a probe that is sent after they arrived", async () => {
  const waiting: (() => void)[] = [];
  let hold = false;
  const store = new MemoryObjectStore({
    intercept: async () => {
      if (hold) await new Promise<void>((resolve) => waiting.push(resolve));
      return undefined;
    },
  });
  await using storage = provenStorage(store);
  await create(storage);
  hold = true;
  store.requests.splice(0);
  const early = Array.from({ length: 16 }, () => newest(storage));
  expect(store.requests).toHaveLength(16);
  const late = Array.from({ length: 5 }, () => newest(storage));
  expect(store.requests).toHaveLength(16);
  for (const release of waiting.splice(0)) release();
  await Promise.all(early);
  await afterPollPhase();
  expect(store.requests).toHaveLength(17);
  waiting.shift()?.();
  await Promise.all(late);
  expect(store.requests).toHaveLength(17);
});

test("reads that arrive in one turn of the event loop share a probe if the storage gathers them", async () => {
  const store = new MemoryObjectStore();
  await using storage = provenStorage(store, {}, { gathered: afterPollPhase });
  const created = await create(storage);
  store.requests.splice(0);
  const first = newest(storage);
  await Promise.resolve();
  expect(await Promise.all([first, newest(storage), newest(storage)])).toEqual([created, created, created]);
  expect(store.requests).toHaveLength(1);
  await newest(storage);
  expect(store.requests).toHaveLength(2);
});

test("a probe goes on for its other callers when one of them aborts", async () => {
  let release = () => {};
  let hold = false;
  const store = new MemoryObjectStore({
    intercept: async () => {
      if (hold) await new Promise<void>((resolve) => (release = resolve));
      return undefined;
    },
  });
  await using storage = provenStorage(store);
  const base = await create(storage);
  hold = true;
  const leaving = new AbortController();
  const gone = storage.newest("a/b.git", leaving.signal);
  const queued = new AbortController();
  const alsoGone = storage.newest("a/b.git", queued.signal);
  queued.abort(new Error("left"));
  await expect(alsoGone).rejects.toThrow("left");
  const staying = storage.newest("a/b.git", neverAborted);
  leaving.abort(new Error("left"));
  await expect(gone).rejects.toThrow("left");
  hold = false;
  release();
  expect(await staying).toEqual(base);
});

test("a list that ends before the known generation is corrupt", async () => {
  const store = new MemoryObjectStore();
  await using writer = provenStorage(store);
  const other = new MemoryObjectStore({}, store.objects);
  await using reader = provenStorage(other);
  const first = await create(writer);
  await newest(reader);
  let generation = first;
  for (let i = 0; i < 10; i++) generation = (await push(writer, generation, [`b${i} 0 1`])).generation;
  const list = other.list.bind(other);
  other.list = async (request, signal) => {
    const { objects } = await list({ ...request, maxKeys: 1000 }, signal);
    return { objects: objects.slice(-1), prefixes: [], next: undefined };
  };
  await expect(newest(reader)).rejects.toMatchObject({ code: "corrupt", fields: { known: 9, found: 1 } });
});

test("a generation with a wrong parent digest is corrupt, for readers and for a push", async () => {
  const store = new MemoryObjectStore();
  await using storage = provenStorage(store);
  const base = await create(storage);
  const by = { txid: "e".repeat(32), writer: "x", writtenAtMs: 0, change: { kind: "push", actor: "" } };
  const { bytes } = encodeGeneration({ ...successor(base, by), parentDigest: "f".repeat(64) }, 1);
  store.objects.set(slotKey("p.a%2fb%2egit", 2), { bytes, lastModifiedMs: 0 });
  const broken = { code: "corrupt", message: expect.stringContaining("does not continue the one before it") };
  await expect(newest(storage)).rejects.toMatchObject(broken);
  await expect(push(storage, base, ["main 0 1"])).rejects.toMatchObject(broken);
});

test("the memory for known generations is bounded in bytes, and a dropped one is read again", async () => {
  const store = new MemoryObjectStore();
  await using storage = provenStorage(store, { knownGenerationsBytes: 2000 });
  for (const path of ["a/b.git", "c"]) await storage.create(path, { objectFormat: "sha1", head: "refs/heads/main" }, neverAborted);
  const requestsOf = async (path: string) => {
    store.requests.splice(0);
    await storage.newest(path, neverAborted);
    return store.requests.map(({ op }) => op);
  };
  expect(await requestsOf("c")).toEqual(["get"]);
  expect(await requestsOf("a/b.git")).toEqual(["list", "get"]);
  expect(await requestsOf("c")).toEqual(["list", "get"]);
});
