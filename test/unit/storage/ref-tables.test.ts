import { expect, test } from "vitest";
import { neverAborted, systemClock, systemRandom } from "../../../src/base/index.ts";
import { RefTables } from "../../../src/storage/artifacts/ref-tables.ts";
import type { Generation } from "../../../src/storage/index.ts";
import { MemoryObjectStore } from "../../support/storage/memory-object-store.ts";
import { provenStorage, push, refsOf } from "../../support/storage/scratch-storage.ts";

const tableReads = (store: MemoryObjectStore) => store.requests.filter(({ op, key }) => op === "open" && key.endsWith(".refs")).length;
const branches = (from: number, count: number, before = "0", after = "1") =>
  Array.from({ length: count }, (_, i) => `b${String(from + i).padStart(6, "0")} ${before} ${after}`);

async function create(storage: ReturnType<typeof provenStorage>, path = "a"): Promise<Generation> {
  return await storage.create(path, { objectFormat: "sha1", head: "refs/heads/main" }, neverAborted);
}

test("a push to a repository of many refs uploads only what it changes, and another node reads only that", async () => {
  const store = new MemoryObjectStore();
  await using storage = provenStorage(store);
  const { generation } = await push(storage, await create(storage), branches(0, 5000));
  const reader = new MemoryObjectStore({}, store.objects);
  await using other = provenStorage(reader);
  expect(await refsOf(other, generation)).toHaveLength(5000);
  expect(tableReads(reader)).toBe(1);
  let last = generation;
  for (const update of ["b000007 1 2", "b000008 1 0", "new 0 3"]) {
    last = (await push(storage, last, [update])).generation;
    expect(last.refTables).toEqual(generation.refTables);
    expect(last.inlineRefTable.length).toBeLessThan(300);
  }
  const refs = await refsOf(other, last);
  expect(refs).toHaveLength(5000);
  expect(refs.slice(6, 9)).toEqual(["b000006 1", "b000007 2", "b000009 1"]);
  expect(tableReads(reader)).toBe(1);
  expect(store.requests.filter(({ op, key }) => op === "put" && key.endsWith(".refs"))).toHaveLength(1);
  // The node keeps the refs of what it writes.
  expect(tableReads(store)).toBe(0);
});

test("a commit adjusts the known number of refs, also when it stores a table", async () => {
  await using storage = provenStorage(new MemoryObjectStore());
  const counts: (number | undefined)[] = [];
  let generation = await create(storage);
  for (const updates of [
    branches(0, 1000),
    branches(1000, 1000),
    ["b000001 1 0", "b000002 1 2", "b000003 9 0"],
    branches(0, 1, "1", "0"),
  ]) {
    ({ generation } = await push(storage, generation, updates));
    using held = await storage.refTable(generation, neverAborted);
    counts.push(held.refs.knownCount);
    await held.refs.count();
  }
  expect(counts).toEqual([undefined, 2000, 1999, 1998]);
});

test("when the table in the record is full it becomes a stored one, and maintenance keeps these few", async () => {
  const store = new MemoryObjectStore();
  await using storage = provenStorage(store, { inlineRefTableBytes: 1000 });
  let { generation } = await push(storage, await create(storage), branches(0, 2000));
  for (let i = 0; i < 12; i++) generation = (await push(storage, generation, branches(10_000 + 800 * i, 800))).generation;
  const before = generation.refTables.length;
  expect(before).toBeGreaterThan(5);
  expect(await storage.mergeRefTables("a", neverAborted)).toBe(true);
  const merged = (await storage.newest("a", neverAborted)) as Generation;
  expect(merged.refTables.length).toBeLessThan(4);
  expect(merged.change?.kind).toBe("compact refs");
  expect(await refsOf(storage, merged)).toEqual(await refsOf(storage, generation));
  expect(await refsOf(storage, merged)).toHaveLength(2000 + 12 * 800);
  expect(await storage.mergeRefTables("a", neverAborted)).toBe(false);
});

test("the refs in memory are limited by their size in bytes", async () => {
  const store = new MemoryObjectStore();
  await using storage = provenStorage(store);
  const [a, b] = await Promise.all(
    ["a", "b"].map(async (path) => (await push(storage, await create(storage, path), branches(0, 1000))).generation),
  );
  const deps = { store, clock: systemClock, random: systemRandom };
  for (const [refTableCacheBytes, reads] of [
    [200_000, 3],
    [400_000, 2],
  ] as const) {
    const tables = new RefTables({ refTableCacheBytes }, deps);
    const before = tableReads(store);
    for (const generation of [a, a, b, a]) (await tables.hold(generation as Generation, neverAborted))[Symbol.dispose]();
    expect(tableReads(store) - before).toBe(reads);
  }
});
