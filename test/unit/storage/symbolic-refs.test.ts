import { expect, test } from "vitest";
import { neverAborted } from "../../../src/base/index.ts";
import type { Generation, RepositoryStorage } from "../../../src/storage/index.ts";
import { MemoryObjectStore } from "../../support/storage/memory-object-store.ts";
import { provenStorage, push, refsOf } from "../../support/storage/scratch-storage.ts";

const create = (storage: RepositoryStorage) => storage.create("a", { objectFormat: "sha1", head: "refs/heads/main" }, neverAborted);
const newest = async (storage: RepositoryStorage) => (await storage.newest("a", neverAborted)) as Generation;
const lead = (storage: RepositoryStorage, name: string, target?: string) =>
  storage.setSymbolicRef("a", `refs/heads/${name}`, target && `refs/heads/${target}`, neverAborted);

/** Two nodes on one store, and a repository with these refs. */
async function scene(...refs: string[]) {
  const store = new MemoryObjectStore();
  const [one, two] = [provenStorage(store), provenStorage(new MemoryObjectStore({}, store.objects))];
  const { generation } = await push(one, await create(one), refs);
  return { one, two, base: generation };
}

test("a push that loses the race against a change of the symbolic ref moves what that leads to by then", async () => {
  const { one, two, base } = await scene("main 0 1", "master 0 1", "dev 0 3");
  await newest(one);
  await lead(two, "master", "main");
  const { generation, results } = await push(one, base, ["master 1 2"]);
  expect(results).toEqual([{ ref: "refs/heads/master", status: "ok" }]);
  expect(await refsOf(one, generation)).toEqual(["dev 3", "main 2", "master 2"]);
  await lead(two, "master", "dev");
  const stale = await push(one, generation, ["master 2 4"]);
  expect(stale.results).toMatchObject([{ ref: "refs/heads/master", status: "rejected", reason: expect.stringContaining("fetch first") }]);
  expect(await refsOf(two, await newest(two))).toEqual(["dev 3", "main 2", "master 3"]);
});

test("a ref that a push has moved meanwhile does not give way to a symbolic one", async () => {
  const { one, two, base } = await scene("main 0 1", "master 0 1");
  await push(two, base, ["master 1 2"]);
  await expect(lead(one, "master", "main")).rejects.toMatchObject({ code: "failed_precondition" });
  expect(await refsOf(one, await newest(one))).toEqual(["main 1", "master 2"]);
});

test("pushes that meet on a node see the symbolic refs that the ones before them left", async () => {
  const { one, base } = await scene("main 0 1");
  await lead(one, "master", "main");
  const pushes = [["master 1 0"], ["master 0 5"], ["main 1 2"]].map((updates) => push(one, base, updates));
  const results = await Promise.all(pushes);
  expect(results.map((result) => result.results[0]?.status)).toEqual(["ok", "ok", "ok"]);
  const last = await newest(one);
  expect(last.symbolicRefs.size).toBe(0);
  expect(await refsOf(one, last)).toEqual(["main 2", "master 5"]);
});

test("the ref that becomes symbolic leaves the stored tables too, and returns with the symbolic ref's removal only by a push", async () => {
  const store = new MemoryObjectStore();
  await using storage = provenStorage(store, { inlineRefTableBytes: 200 });
  const others = Array.from({ length: 12 }, (_, i) => `b${10 + i} 0 3`);
  await push(storage, await create(storage), ["main 0 1", "master 0 1", ...others]);
  expect((await newest(storage)).refTables).not.toEqual([]);
  await lead(storage, "master", "main");
  const { generation } = await push(storage, await newest(storage), ["main 1 2"]);
  await using fresh = provenStorage(new MemoryObjectStore({}, store.objects));
  for (const reader of [storage, fresh]) expect(await refsOf(reader, generation)).toEqual(expect.arrayContaining(["main 2", "master 2"]));
  expect(await refsOf(storage, await lead(storage, "master"))).not.toContain("master 1");
});

test("an earlier state comes back with its symbolic refs, and the history shows what became of each name", async () => {
  const { one } = await scene("main 0 1");
  const led = await lead(one, "master", "main");
  const { generation } = await push(one, led, ["main 1 2"]);
  await lead(one, "master");
  const history = await one.history("a", { limit: 3 }, neverAborted);
  const seen = history.map(({ generation: { change }, changes = [] }) => {
    const moves = changes.map(({ name, before, after }) => `${name.slice(11)} ${before?.oid[0] ?? "-"}${after?.oid[0] ?? "-"}`);
    return [change?.kind, ...moves];
  });
  expect(seen).toEqual([
    ["set symbolic ref", "master 2-"],
    ["push", "main 12", "master 12"],
    ["set symbolic ref", "master -1"],
  ]);
  const restore = async () => (await one.restore({ path: "a", earlier: generation, copies: async () => [] }, neverAborted)).generation;
  expect(await refsOf(one, await restore())).toEqual(["main 2", "master 2"]);
  const removed = await one.remove("a", neverAborted);
  expect(removed.symbolicRefs.size).toBe(0);
  expect((await restore()).symbolicRefs).toEqual(new Map([["refs/heads/master", "refs/heads/main"]]));
});

test("there are no more than a hundred, and none while a node of an older version would not know them", async () => {
  const store = new MemoryObjectStore();
  let shared = 3;
  await using storage = provenStorage(store, {}, { sharedRecordFormat: () => shared });
  await create(storage);
  await expect(lead(storage, "master", "main")).rejects.toMatchObject({
    code: "failed_precondition",
    message: expect.stringContaining("upgrade or start it first"),
  });
  shared = 4;
  for (let i = 0; i < 100; i++) await lead(storage, `b${i}`, "main");
  await expect(lead(storage, "master", "main")).rejects.toMatchObject({ code: "limit_exceeded" });
  expect((await lead(storage, "b0", "dev")).symbolicRefs.size).toBe(100);
  await using older = provenStorage(store, { recordFormat: 3 });
  await expect(older.newest("a", neverAborted)).rejects.toMatchObject({ code: "failed_precondition" });
});
