import { expect, test } from "vitest";
import { neverAborted } from "../../../src/base/index.ts";
import type { Generation, RepositoryStorageOptions } from "../../../src/storage/index.ts";
import { slotKey } from "../../../src/storage/records/keys.ts";
import { tempDir } from "../../support/base/temp-dir.ts";
import { MemoryObjectStore } from "../../support/storage/memory-object-store.ts";
import { localPack, provenStorage, push, refsOf } from "../../support/storage/scratch-storage.ts";

const settle = () => new Promise((resolve) => setImmediate(resolve));

/** A storage whose first push is held while it is written, so that what comes after it waits. */
async function heldStorage(options: Partial<RepositoryStorageOptions> = {}) {
  let release = () => {};
  const held = new Promise<void>((resolve) => {
    release = resolve;
  });
  const store = new MemoryObjectStore({
    intercept: async (op, key) => {
      if (op === "create" && key === slotKey("p.a", 2)) await held;
      return undefined;
    },
  });
  const storage = provenStorage(store, options);
  const base = await storage.create("a", { objectFormat: "sha1", head: "refs/heads/main" }, neverAborted);
  const first = push(storage, base, ["first 0 1"]);
  await settle();
  return { store, storage, base, first, release };
}

test("a push that its client abandons in the queue is never written", async () => {
  const { storage, base, first, release } = await heldStorage();
  const caller = new AbortController();
  const before = push(storage, base, ["before 0 1"]);
  const given = push(storage, base, ["given-up 0 1"], { signal: caller.signal });
  const after = push(storage, base, ["after 0 1"]);
  await settle();
  caller.abort(new Error("the caller left"));
  await expect(given).rejects.toThrow("the caller left");
  release();
  await Promise.all([first, before, after]);
  expect(await refsOf(storage, (await storage.newest("a", neverAborted)) as Generation)).toEqual(["after 1", "before 1", "first 1"]);
});

test("a push beyond the queue's limit is refused with a time to try again", async () => {
  const { storage, base, first, release } = await heldStorage({ maxQueuedPushes: 2 });
  const waiting = [push(storage, base, ["b1 0 1"]), push(storage, base, ["b2 0 1"])];
  await settle();
  for (const ref of ["b3", "b4"]) {
    await expect(push(storage, base, [`${ref} 0 1`])).rejects.toMatchObject({ code: "limit_exceeded", retryAfterMs: 1000 });
  }
  release();
  await Promise.all([first, ...waiting]);
  const { generation } = await push(storage, base, ["b5 0 1"]);
  expect(await refsOf(storage, generation)).toEqual(["b1 1", "b2 1", "b5 1", "first 1"]);
});

test("a push may change as many refs as the limit says, and no more", async () => {
  const { storage, base, first, release } = await heldStorage({ maxUpdates: 2 });
  release();
  await first;
  expect((await push(storage, base, ["b1 0 1", "b2 0 1"])).results.map(({ status }) => status)).toEqual(["ok", "ok"]);
  await expect(push(storage, base, ["c1 0 1", "c2 0 1", "c3 0 1"])).rejects.toMatchObject({ code: "limit_exceeded" });
});

test("a storage that closes refuses waiting pushes and waits for the commit that runs", async () => {
  const { storage, base, first, release } = await heldStorage();
  const waiting = push(storage, base, ["b 0 1"]);
  await settle();
  let closed = false;
  const closing = storage[Symbol.asyncDispose]().then(() => {
    closed = true;
  });
  await expect(waiting).rejects.toMatchObject({ code: "node_unavailable" });
  await settle();
  expect(closed).toBe(false);
  release();
  await closing;
  expect((await first).results).toMatchObject([{ status: "unknown" }]);
  await expect(push(storage, base, ["c 0 1"])).rejects.toMatchObject({ code: "node_unavailable" });
});

test("a generation holds the packs of the pushes that it accepted, and not those of a push that it refused", async () => {
  await using dir = await tempDir();
  const { store, storage, base, first, release } = await heldStorage();
  const withPack = async (name: string, updates: readonly string[], atomic = false) =>
    push(storage, base, updates, { packs: [await localPack(dir.path, name)], atomic });
  const pushes = Promise.all([
    withPack("good", ["good 0 1"]),
    withPack("stale", ["stale 2 3"]),
    withPack("half", ["half 0 1", "half-stale 2 3"], true),
  ]);
  const uploads = () => [...store.objects.keys()].filter((key) => /\.(pack|idx)$/.test(key)).length;
  while (uploads() < 6) await settle();
  await settle();
  release();
  const [good, stale, half] = await pushes;
  await first;
  expect([good, stale, half].map(({ results }) => results[0]?.status)).toEqual(["ok", "rejected", "rejected"]);
  expect(new Set([good, stale, half].map(({ generation }) => generation.n))).toEqual(new Set([3]));
  expect(good.generation.packs).toHaveLength(1);
  expect(await refsOf(storage, good.generation)).toEqual(["first 1", "good 1"]);
});
