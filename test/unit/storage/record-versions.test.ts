import { readFile } from "node:fs/promises";
import { expect, test } from "vitest";
import { neverAborted } from "../../../src/base/index.ts";
import type { Generation, RepositoryStorage } from "../../../src/storage/index.ts";
import { formatOf, newestRecordFormat } from "../../../src/storage/records/formats.ts";
import { decodeGeneration, encodeGeneration } from "../../../src/storage/records/generation-codec.ts";
import { slotKey } from "../../../src/storage/records/keys.ts";
import { withChecksum } from "../../../src/storage/records/record-checksum.ts";
import { successor } from "../../../src/storage/records/successor.ts";
import { MemoryObjectStore } from "../../support/storage/memory-object-store.ts";
import { provenStorage, push, refsOf } from "../../support/storage/scratch-storage.ts";

const main = "refs/heads/main";
const newest = async (storage: RepositoryStorage) => (await storage.newest("a", neverAborted)) as Generation;
const create = (storage: RepositoryStorage, headChosen = false) =>
  storage.create("a", { objectFormat: "sha1", head: main, headChosen }, neverAborted);
const upgrade = expect.objectContaining({ code: "failed_precondition", message: expect.stringContaining("upgrade this node") });

/** Field 99 with the value 7, and a field 9 with the value 1 inside the settings: what a later version may add. */
const laterField = [0x98, 0x06, 7];
const laterSetting = [0x8a, 0x01, 2, 9 << 3, 1];

/** Puts the record after `base` into its slot, as a later version writes it. */
function writeLater(store: MemoryObjectStore, base: Generation, added: readonly number[], format = 2): Uint8Array {
  const { bytes } = encodeGeneration(
    { ...successor(base, { txid: "e".repeat(32), writer: "later", writtenAtMs: 0, change: { kind: "push", actor: "" } }), format: 2 },
    2,
  );
  const fields = Buffer.concat([bytes, Buffer.from(added)]);
  const record = format < formatOf.checksum ? fields : withChecksum(fields);
  store.objects.set(slotKey("p.a", base.n + 1), { bytes: record, lastModifiedMs: 0 });
  return record;
}

/** Two nodes on one store; the older one reads and writes records of format 1 only, as the first version did. */
function mixedCluster() {
  const store = new MemoryObjectStore();
  const cluster = { olderIsLive: true };
  const newer = provenStorage(store, {}, { sharedRecordFormat: () => (cluster.olderIsLive ? 1 : 2) });
  const older = provenStorage(new MemoryObjectStore({}, store.objects), { recordFormat: 1 });
  return { store, cluster, newer, older };
}

test("in a mixed cluster both versions read and write every repository", async () => {
  const { newer, older } = mixedCluster();
  const base = await create(newer, true);
  expect(base.format).toBe(1);
  const { generation } = await push(older, await newest(older), ["main 0 1"]);
  const next = await push(newer, await newest(newer), ["dev 0 2"]);
  expect(next.generation).toMatchObject({ n: 3, format: 1, parentDigest: generation.digest });
  await newer.setHead("a", "refs/heads/dev", neverAborted);
  expect(await newest(older)).toMatchObject({ n: 4, head: "refs/heads/dev" });
  expect(await refsOf(older, await newest(older))).toEqual(["dev 2", "main 1"]);
});

test("a new field is written once every live node reads it; an older node that comes back says that it must be upgraded", async () => {
  const { cluster, newer, older } = mixedCluster();
  const before = await create(newer, true);
  expect(before).toMatchObject({ format: 1, headChosen: false });
  cluster.olderIsLive = false;
  const chosen = await newer.setHead("a", main, neverAborted);
  expect(chosen).toMatchObject({ format: 2, headChosen: true, n: 2 });
  await expect(older.newest("a", neverAborted)).rejects.toEqual(upgrade);
  // Its push is refused for good: the slot that it wants belongs to the newer record.
  await expect(push(older, before, ["main 0 1"])).rejects.toEqual(upgrade);
  // What the repository has is kept, also after the older node is back.
  cluster.olderIsLive = true;
  expect((await push(newer, chosen, ["master 0 1"])).generation).toMatchObject({ format: 2, headChosen: true, head: main });
});

test("a field that a later version added is ignored by readers and copied by writers", async () => {
  const store = new MemoryObjectStore();
  await using storage = provenStorage(store);
  const record = writeLater(store, await create(storage), laterField);
  const base = await newest(storage);
  expect(base.n).toBe(2);
  const { generation } = await push(storage, base, ["main 0 1"]);
  expect(generation.later).toEqual({ bytes: Uint8Array.from(laterField), copyable: true });
  const stored = store.objects.get(slotKey("p.a", 3))?.bytes as Uint8Array;
  expect([...stored.subarray(-3)]).toEqual([...record.subarray(-3)]);
  expect((await storage.remove("a", neverAborted)).later).toEqual(generation.later);
  // Whether the field ends with a repository's life is for that version to say.
  await expect(create(storage)).rejects.toEqual(upgrade);
});

test("what a later version put inside a pack or the settings cannot be copied, so the repository is read and not written", async () => {
  const store = new MemoryObjectStore();
  await using storage = provenStorage(store);
  writeLater(store, await create(storage), laterSetting);
  const base = await newest(storage);
  expect(base.later).toEqual({ bytes: new Uint8Array(), copyable: false });
  await expect(push(storage, base, ["main 0 1"])).rejects.toEqual(upgrade);
  await expect(storage.setHead("a", main, neverAborted)).rejects.toEqual(upgrade);
  await expect(storage.remove("a", neverAborted)).rejects.toEqual(upgrade);
  expect((await newest(storage)).n).toBe(2);
});

test("a format that this version does not know is refused, and left out of listings", async () => {
  const store = new MemoryObjectStore();
  await using storage = provenStorage(store);
  // A repeated scalar field replaces the one before it.
  writeLater(store, await create(storage), [1 << 3, newestRecordFormat + 1], newestRecordFormat + 1);
  await expect(newest(storage)).rejects.toEqual(upgrade);
  const paths: string[] = [];
  for await (const path of storage.paths(neverAborted)) paths.push(path);
  expect(paths).toEqual([]);
});

test("a record of format 1 has no field beyond those of format 1", async () => {
  const golden = (await readFile(new URL("golden/generation.hex", import.meta.url), "utf8")).replaceAll("\n", "");
  const first = Buffer.from(golden, "hex");
  expect(decodeGeneration(first, { n: 7 }, 1)).toEqual(decodeGeneration(first, { n: 7 }));
  expect(decodeGeneration(first, { n: 7 }).later).toBeUndefined();
  const headChosen = [0xb0, 0x01, 1];
  for (const added of [laterField, laterSetting, headChosen]) {
    expect(() => decodeGeneration(Buffer.concat([first, Buffer.from(added)]), { n: 7 })).toThrowError(
      expect.objectContaining({ code: "corrupt", fields: { problem: "record has a field that its format does not allow" } }),
    );
  }
});

test("a repository that an older node removed can be created again: its record still names the commit-graph, which that node does not know", async () => {
  const store = new MemoryObjectStore();
  await using storage = provenStorage(store);
  const base = await create(storage);
  const by = { txid: "e".repeat(32), writer: "older", writtenAtMs: 0, change: { kind: "", actor: "" } };
  const { bytes } = encodeGeneration({ ...successor(base, by, { state: "deleted" }), format: 2 }, 2);
  const name = `${base.repoId}.0.${"a".repeat(32)}.${"b".repeat(64)}.graph`;
  const lengthOf = (value: number) => [0x80 | (value & 0x7f), value >> 7];
  const commitGraph = [0xca, 0x01, ...lengthOf(name.length + 3), 0x0a, ...lengthOf(name.length), ...Buffer.from(name)];
  store.objects.set(slotKey("p.a", 2), { bytes: Buffer.from([...bytes, ...commitGraph]), lastModifiedMs: 0 });
  expect(await storage.newest("a", neverAborted)).toBeUndefined();
  expect(await create(storage)).toMatchObject({ n: 3, commitGraph: undefined });
});
