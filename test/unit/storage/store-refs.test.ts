import { expect, test } from "vitest";
import { neverAborted } from "../../../src/base/index.ts";
import { applyUpdates, emptyRefTable, RefStack } from "../../../src/refs/index.ts";
import { hasManyRefTables, newestToMerge, storeRefs, tablesToFold } from "../../../src/storage/artifacts/store-refs.ts";
import type { TableMerge } from "../../../src/storage/artifacts/table-merge.ts";
import type { Generation } from "../../../src/storage/index.ts";
import { simRandom } from "../../support/base/sim-random.ts";
import { MemoryObjectStore } from "../../support/storage/memory-object-store.ts";
import { provenStorage, push, refsOf, refUpdate } from "../../support/storage/scratch-storage.ts";

const artifact = (sizeBytes: number) => ({ name: `${sizeBytes}`, sizeBytes });

test("the node that writes, one that follows and one that starts anew read the same refs after every push", async () => {
  const random = simRandom(1);
  const objects = new MemoryObjectStore().objects;
  const node = () => provenStorage(new MemoryObjectStore({}, objects), { inlineRefTableBytes: 600, knownGenerations: 1 });
  await using writer = node();
  await using follower = node();
  let generation = await writer.create("a", { objectFormat: "sha1", head: "refs/heads/main" }, neverAborted);
  const refs = new Map<string, number>();
  const shapes = new Set<number>();
  for (let i = 0; i < 180; i++) {
    // Now and then most refs go, so that the others fit into the record again.
    const growing = i % 60 < 50;
    const names = new Set(Array.from({ length: 1 + random.int(growing ? 8 : 40) }, () => `b${10 + random.int(60)}`));
    const updates = [...names].map((name) => {
      const before = refs.get(name) ?? 0;
      const after = (random.int(growing ? 4 : 20) === 0) === growing ? 0 : 1 + ((before + random.int(7)) % 9);
      if (after === 0) refs.delete(name);
      else refs.set(name, after);
      return `${name} ${before} ${after}`;
    });
    ({ generation } = await push(writer, generation, updates));
    shapes.add(generation.refTables.length);
    const expected = [...refs].map(([name, value]) => `${name} ${value}`).sort();
    await using fresh = node();
    expect(await refsOf(fresh, generation)).toEqual(expected);
    expect(await refsOf(writer, generation)).toEqual(expected);
    if (random.int(3) > 0) expect(await refsOf(follower, generation)).toEqual(expected);
  }
  expect([...shapes].sort()).toEqual([0, 1, 2]);
});

test("refs stay in the record up to its limit, and return to it when they take half of that", async () => {
  const table = applyUpdates(emptyRefTable("sha1"), ["main 0 1", "dev 0 2"].map(refUpdate), "sha1");
  const textBytes = table.toPackedRefs().length;
  const stored: Pick<Generation, "refTables"> = { refTables: [artifact(textBytes)] };
  const upload = async (merge: TableMerge) => artifact(Buffer.concat([...merge.text()]).length);
  const newTable = (inlineBytes: number) => storeRefs({ refTables: [] }, RefStack.of(table, "sha1"), inlineBytes, upload, neverAborted);
  expect(await newTable(textBytes)).toMatchObject({ refTables: [], inlineRefTable: { length: textBytes } });
  expect(await newTable(textBytes - 1)).toMatchObject({ refTables: [artifact(textBytes)], inlineRefTable: { length: 0 } });
  const unchanged = (inlineBytes: number) => storeRefs(stored, RefStack.of(table, "sha1").grow(), inlineBytes, upload, neverAborted);
  expect(await unchanged(2 * textBytes)).toMatchObject({ refTables: [], inlineRefTable: { length: textBytes } });
  expect(await unchanged(2 * textBytes - 1)).toMatchObject({ ...stored, inlineRefTable: { length: 0 } });
});

test("a repository that lost its last ref stores no table", async () => {
  await using storage = provenStorage(new MemoryObjectStore(), { inlineRefTableBytes: 0 });
  const base = await storage.create("a", { objectFormat: "sha1", head: "refs/heads/main" }, neverAborted);
  const { generation } = await push(storage, base, ["main 0 1"]);
  expect(generation.refTables).toHaveLength(1);
  expect((await push(storage, generation, ["main 1 0"])).generation).toMatchObject({ refTables: [], inlineRefTable: { length: 0 } });
});

test("a new table takes in older ones that are less than twice its size, up to 48 KiB", () => {
  expect(tablesToFold([], 1000)).toBe(0);
  expect(tablesToFold([16_000], 16_000)).toBe(1);
  expect(tablesToFold([6_000_000, 16_000], 16_000)).toBe(1);
  expect(tablesToFold([3000, 1000], 1000)).toBe(2);
  expect(tablesToFold([1999], 1000)).toBe(1);
  expect(tablesToFold([2000], 1000)).toBe(0);
  expect(tablesToFold([24_576], 24_576)).toBe(1);
  expect(tablesToFold([24_577], 24_576)).toBe(0);
  // Larger ones are left to maintenance, until there are too many.
  expect(tablesToFold(Array(31).fill(40_000), 16_000)).toBe(0);
  expect(tablesToFold(Array(32).fill(40_000), 16_000)).toBe(31);
});

test("maintenance merges the newest tables from six on, up to the last that is smaller than all newer ones together", () => {
  const merged = (sizes: readonly number[]) => {
    expect(hasManyRefTables({ refTables: sizes.map(artifact) })).toBe(newestToMerge(sizes) > 0);
    return newestToMerge(sizes);
  };
  expect(merged([6_000_000, 40_000, 40_000, 40_000, 40_000])).toBe(0);
  expect(merged([6_000_000, 40_000, 40_000, 40_000, 40_000, 40_000])).toBe(5);
  expect(merged([64_000, 32_000, 16_000, 8000, 4000, 2000])).toBe(0);
  expect(merged([64_000, 32_000, 16_000, 8000, 4000, 4000])).toBe(0);
  expect(merged([64_000, 32_000, 16_000, 8000, 4000, 4001])).toBe(6);
});
