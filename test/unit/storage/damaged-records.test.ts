import { beforeEach, expect, test } from "vitest";
import { neverAborted } from "../../../src/base/index.ts";
import type { Generation, RepositoryStorage } from "../../../src/storage/index.ts";
import { slotKey } from "../../../src/storage/records/keys.ts";
import { MemoryObjectStore } from "../../support/storage/memory-object-store.ts";
import { provenStorage, push, refsOf } from "../../support/storage/scratch-storage.ts";

const settings = { objectFormat: "sha1", head: "refs/heads/main" } as const;
const corrupt = { code: "corrupt", message: expect.stringContaining("gitaly repo fsck --repair") };
const nothing = { problems: [], repairs: [] };

let store: MemoryObjectStore;
/** Wrote generations 1 to 4, in which main has the generation's number as its value. */
let writer: RepositoryStorage;
/** Knows generation 2. */
let behind: RepositoryStorage;

const cold = () => provenStorage(store);
const newest = async (storage: RepositoryStorage) => (await storage.newest("a", neverAborted)) as Generation;
const refs = async (storage: RepositoryStorage) => await refsOf(storage, await newest(storage));
const bytesOf = (n: number) => store.objects.get(slotKey("p.a", n))?.bytes as Uint8Array;
const truncate = (n: number) => store.put(slotKey("p.a", n), bytesOf(n).subarray(0, 50), neverAborted);
const lose = (n: number) => store.delete(slotKey("p.a", n), neverAborted);
const checkKnown = (storage: RepositoryStorage, repair = false) => storage.repair.checkKnownRecord("a", repair, neverAborted);
const check = async (repair = false) => await cold().repair.check(await newest(cold()), { content: true, repair }, neverAborted);

async function restore(storage: RepositoryStorage, n: number): Promise<Generation> {
  const [entry] = await storage.history("a", { from: n, limit: 1 }, neverAborted);
  return (await storage.restore({ path: "a", earlier: entry?.generation as Generation, copies: async () => [] }, neverAborted)).generation;
}

beforeEach(async () => {
  store = new MemoryObjectStore();
  [writer, behind] = [cold(), cold()];
  await push(writer, await writer.create("a", settings, neverAborted), ["main 0 2"]);
  await newest(behind);
  for (const update of ["main 2 3", "main 3 4"]) await push(writer, await newest(writer), [update]);
});

test("a restore gets past damaged newest records, and every node follows it", async () => {
  await truncate(3);
  await truncate(4);
  for (const storage of [cold(), behind]) await expect(newest(storage)).rejects.toMatchObject(corrupt);
  expect(await cold().repair.storedNewest("a", neverAborted)).toMatchObject({
    problems: [expect.stringContaining("gitaly repo restore --generation 2")],
  });
  expect(await cold().historyPastDamage("a", { limit: 3 }, neverAborted)).toMatchObject([
    { unreadable: 4 },
    { unreadable: 3 },
    { generation: { n: 2 } },
  ]);
  // The lost records may have raised the epochs, which must never go back.
  expect(await restore(cold(), 2)).toMatchObject({ n: 5, gcEpoch: 2, pruneEpoch: 3, lastDrop: 5 });
  for (const storage of [cold(), behind, writer]) expect(await refs(storage)).toEqual(["main 2"]);
  expect((await check()).problems).toEqual([expect.stringContaining("generation 3 is damaged")]);
});

test("a removal gets past a damaged record, even if no record is readable, and frees the name", async () => {
  for (const n of [1, 2, 3, 4]) await truncate(n);
  expect(await cold().remove("a", neverAborted)).toMatchObject({ n: 5, state: "deleted" });
  expect(await writer.newest("a", neverAborted)).toBeUndefined();
  expect(await cold().create("a", settings, neverAborted)).toMatchObject({ n: 6 });
});

test("a repository whose removal record is damaged can be restored", async () => {
  await writer.remove("a", neverAborted);
  await truncate(5);
  await restore(cold(), 3);
  expect(await refs(cold())).toEqual(["main 3"]);
});

test("a life that a collector has ended does not go on past its damaged removal record", async () => {
  const { poolId, repoId } = await writer.remove("a", neverAborted);
  await provenStorage(store, { keepMs: -60_000 }).collect(poolId, { atOnce: true }, neverAborted);
  await truncate(5);
  expect((await restore(cold(), 3)).repoId).not.toBe(repoId);
  expect(await refs(cold())).toEqual(["main 3"]);
});

test.each([lose, truncate])(
  "the node that knows the newest record notices its loss, and writes the same bytes again (%#)",
  async (damage) => {
    const original = bytesOf(4);
    const { poolId } = await newest(writer);
    await damage(4);
    await expect(writer.collect(poolId, { atOnce: true }, neverAborted)).rejects.toMatchObject(corrupt);
    expect((await checkKnown(writer)).problems).toEqual([expect.stringMatching(/^generation 4 is .* node node-a has a copy/)]);
    expect(await checkKnown(writer, true)).toEqual({ problems: [], repairs: [expect.stringContaining("uploaded")] });
    expect(Buffer.from(bytesOf(4))).toEqual(Buffer.from(original));
  },
);

test("a lost newest record whose slot was taken again is reported, until a repair makes the node follow the store", async () => {
  await lose(4);
  const other = cold();
  for (const update of ["dev 0 1", "dev 1 2"]) await push(other, await newest(other), [update]);
  await expect(newest(writer)).rejects.toMatchObject(corrupt);
  for (const repair of [false, true])
    expect((await checkKnown(writer, repair)).problems).toEqual([expect.stringContaining("pushed again")]);
  expect(await refs(writer)).toEqual(["dev 2", "main 3"]);
});

test("a check finds a gap, and after the repair a node that is behind cannot push into it", async () => {
  await lose(3);
  expect((await check()).problems).toEqual([expect.stringContaining("generation 3 is missing")]);
  expect(await check(true)).toMatchObject({ problems: [], repairs: [expect.stringContaining("marked as lost")] });
  expect(await check()).toMatchObject(nothing);
  expect((await push(behind, await newest(behind), ["dev 0 1"])).generation.n).toBe(5);
  expect(await refs(cold())).toEqual(["dev 1", "main 4"]);
});

test("a push that fell into a gap is reported, and can be restored", async () => {
  await lose(3);
  expect((await push(behind, await newest(behind), ["dev 0 1"])).generation.n).toBe(3);
  await expect(newest(behind)).rejects.toMatchObject(corrupt);
  expect((await check(true)).problems).toEqual([expect.stringContaining("generation 4 does not continue generation 3")]);
  await restore(behind, 3);
  for (const storage of [behind, writer]) expect(await refs(storage)).toEqual(["dev 1", "main 2"]);
  expect(await check()).toMatchObject(nothing);
});

test("a record without a checksum is not restored if the next one shows that it changed", async () => {
  store = new MemoryObjectStore();
  const pinned = provenStorage(store, { maxRecordFormat: 4 });
  await push(pinned, await pinned.create("a", settings, neverAborted), ["v1.0 0 1"]);
  await push(pinned, await newest(pinned), ["main 0 2"]);
  const flipped = Buffer.from(Buffer.from(bytesOf(2)).toString("latin1").replace("v1.0", "v1.1"), "latin1");
  await store.put(slotKey("p.a", 2), flipped, neverAborted);
  await expect(restore(cold(), 2)).rejects.toMatchObject(corrupt);
});

test("a record without a checksum that has changed in the store is reported, and the node keeps its good copy", async () => {
  const pinned = provenStorage(store, { maxRecordFormat: 2 });
  const { n } = (await push(pinned, await pinned.create("old", settings, neverAborted), ["main 0 2"])).generation;
  const key = slotKey("p.old", n);
  const changed = Buffer.from(store.objects.get(key)?.bytes as Uint8Array)
    .toString("latin1")
    .replace("2222", "3222");
  await store.put(key, Buffer.from(changed, "latin1"), neverAborted);
  expect((await pinned.repair.checkKnownRecord("old", true, neverAborted)).problems).toEqual([expect.stringContaining("has changed")]);
  expect(await refsOf(pinned, (await pinned.newest("old", neverAborted)) as Generation)).toEqual(["main 2"]);
});

test("under a pin that hides what a record did, a check makes a node follow a restore past damage", async () => {
  await truncate(4);
  await restore(provenStorage(store, { maxRecordFormat: 1 }), 2);
  await expect(newest(writer)).rejects.toMatchObject(corrupt);
  expect(await checkKnown(writer)).toEqual(nothing);
  expect(await refs(writer)).toEqual(["main 2"]);
});
