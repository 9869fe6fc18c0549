import { expect, test } from "vitest";
import { CodedError, neverAborted, systemClock, systemRandom } from "../../../src/base/index.ts";
import { type ListRequest, type ObjectStore, selfTestStore } from "../../../src/objectstore/index.ts";
import { MemoryObjectStore } from "../../support/storage/memory-object-store.ts";
import { provenStorage } from "../../support/storage/scratch-storage.ts";

const probe = (store: ObjectStore) =>
  selfTestStore({ store, clock: systemClock, random: systemRandom }, { selfTestTimeoutMs: 10_000 }, neverAborted);

test("a store that keeps the contract is proven, and the self-test leaves nothing behind", async () => {
  const store = new MemoryObjectStore();
  expect(await probe(store)).toEqual({ state: "proven", message: "" });
  expect(store.requests.length).toBeGreaterThan(20);
  expect([...store.objects.keys()]).toEqual([]);
});

test("a store that ignores If-None-Match is read-only, with the reason", async () => {
  const store = new MemoryObjectStore({ intercept: (op) => (op === "create" ? "ignoreCondition" : undefined) });
  const health = await probe(store);
  expect(health).toMatchObject({ state: "read_only", code: "store_refuses_writes", message: expect.stringContaining("If-None-Match") });
  await using storage = provenStorage(store);
  await storage.selfTest(neverAborted);
  await expect(storage.create("a", { objectFormat: "sha1", head: "refs/heads/main" }, neverAborted)).rejects.toMatchObject({
    code: "store_refuses_writes",
    message: expect.stringContaining("If-None-Match"),
  });
  expect(await storage.newest("a", neverAborted)).toBeUndefined();
});

test("a store that accepts two of several concurrent creates is read-only", async () => {
  let creates = 0;
  const store = new MemoryObjectStore({ intercept: (op) => (op === "create" && ++creates === 12 ? "ignoreCondition" : undefined) });
  expect(await probe(store)).toMatchObject({ state: "read_only", message: expect.stringContaining("2 of 16") });
});

test("a store that refuses create-only writes is read-only, with its answer", async () => {
  const store = new MemoryObjectStore();
  store.createIfAbsent = async () => ({ outcome: "unknown", detail: "501 NotImplemented", refused: true });
  expect(await probe(store)).toMatchObject({ state: "read_only", message: expect.stringContaining("501 NotImplemented") });
});

test("a store on a read-only medium is read-only, with its answer", async () => {
  const refusal = new CodedError("store_unavailable", "the object store's directory cannot be used", { answer: "EROFS", refused: true });
  const store = Object.assign(new MemoryObjectStore(), { createIfAbsent: () => Promise.reject(refusal) });
  expect(await probe(store)).toMatchObject({
    state: "read_only",
    code: "store_refuses_writes",
    message: "the store refuses writes: EROFS",
  });
});

test("a store that calls a new key occupied is read-only, unless the key holds the self-test's own write", async () => {
  const store = new MemoryObjectStore();
  const create = store.createIfAbsent.bind(store);
  let applied = true;
  store.createIfAbsent = async (key, body, signal) => {
    if (applied) await create(key, body, signal);
    return { outcome: "occupied" };
  };
  expect(await probe(store)).toEqual({ state: "proven", message: "" });
  applied = false;
  expect(await probe(store)).toMatchObject({ state: "read_only", message: expect.stringContaining("occupied") });
});

test("a store that is overloaded for a moment is tried again", async () => {
  const store = new MemoryObjectStore();
  const create = store.createIfAbsent.bind(store);
  let asked = 0;
  store.createIfAbsent = async (...request) =>
    ++asked < 4 ? { outcome: "unknown", detail: "503 SlowDown", refused: false, pauseMs: 1 } : await create(...request);
  expect(await probe(store)).toEqual({ state: "proven", message: "" });
  store.createIfAbsent = async () => ({ outcome: "unknown", detail: "503 SlowDown", refused: false, pauseMs: 1 });
  expect(await probe(store)).toMatchObject({ state: "unproven", message: expect.stringContaining("503 SlowDown") });
});

test("a store whose reads lag behind its writes is broken", async () => {
  const store = new MemoryObjectStore();
  const get = store.get.bind(store);
  store.get = async (key, maxBytes, signal) => (key.endsWith("read") ? undefined : await get(key, maxBytes, signal));
  expect(await probe(store)).toMatchObject({ state: "broken", message: expect.stringContaining("read") });
});

test("a store that lists in another order is broken", async () => {
  const store = new MemoryObjectStore();
  const list = store.list.bind(store);
  store.list = async (request: ListRequest, signal) => {
    const page = await list(request, signal);
    return { ...page, objects: [...page.objects].sort((a, b) => a.key.localeCompare(b.key)) };
  };
  expect(await probe(store)).toMatchObject({ state: "broken", message: expect.stringContaining("order") });
});

test("a store that cannot be reached, or loses answers, is unproven and can be tried again", async () => {
  let down = true;
  const store = new MemoryObjectStore({ intercept: () => (down ? "dropped" : undefined) });
  await using storage = provenStorage(store);
  expect(await storage.selfTest(neverAborted)).toMatchObject({ state: "unproven", code: "store_unavailable" });
  await expect(storage.create("a", { objectFormat: "sha1", head: "refs/heads/main" }, neverAborted)).rejects.toMatchObject({
    code: "store_unavailable",
  });
  down = false;
  expect(await storage.selfTest(neverAborted)).toEqual({ state: "proven", message: "" });
  expect(storage.health.state).toBe("proven");
});

test("a probe that times out reports the store's last error", async () => {
  const store = Object.assign(new MemoryObjectStore(), { lastError: "the object store throttles requests" });
  store.createIfAbsent = async () => ({ outcome: "unknown", detail: "503 SlowDown", refused: false, pauseMs: 60_000 });
  const health = await selfTestStore({ store, clock: systemClock, random: systemRandom }, { selfTestTimeoutMs: 10 }, neverAborted);
  expect(health).toMatchObject({ state: "unproven", message: "the self-test timed out: the object store throttles requests" });
});

test("a store that lists folders as objects works, with a warning", async () => {
  const store = new MemoryObjectStore();
  const put = store.put.bind(store);
  store.put = async (key, body, signal) => {
    await put(key.slice(0, key.lastIndexOf("/")), new Uint8Array(), signal);
    await put(key, body, signal);
  };
  expect(await probe(store)).toMatchObject({ state: "proven", warning: expect.stringContaining("hierarchical namespace") });
});
