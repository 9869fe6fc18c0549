import { createHash } from "node:crypto";
import { writeFile } from "node:fs/promises";
import { join } from "node:path";
import { expect, test } from "vitest";
import { neverAborted, systemClock, systemRandom } from "../../../src/base/index.ts";
import type { LfsStore } from "../../../src/lfs/lfs-store.ts";
import { poolLfsStores } from "../../../src/lfs/pool-lfs-store.ts";
import type { StoreHealth } from "../../../src/objectstore/index.ts";
import { tempDir } from "../../support/base/temp-dir.ts";
import { type MemoryFault, MemoryObjectStore } from "../../support/storage/memory-object-store.ts";
import { provenStorage } from "../../support/storage/scratch-storage.ts";

const name = { storageName: "default", relativePath: "a" };
const content = Buffer.from("content");
const oid = createHash("sha256").update(content).digest("hex");

async function scene(fault: (key: string) => MemoryFault | undefined = () => undefined) {
  const store = new MemoryObjectStore({ intercept: (op, key) => (op === "put" ? fault(key) : undefined) });
  const storage = provenStorage(store);
  await storage.create("a", { objectFormat: "sha1", head: "refs/heads/main" }, neverAborted);
  const openShelf = poolLfsStores({ direct: true }, { storage, store, clock: systemClock, random: systemRandom });
  const open = async (toWrite: boolean) => (await openShelf(name, toWrite, neverAborted)) as LfsStore;
  const keep = async () => {
    await using dir = await tempDir();
    const file = join(dir.path, "file");
    await writeFile(file, content);
    await (await open(true)).put(oid, { file, sizeBytes: content.length }, neverAborted);
  };
  const marks = () => [...store.objects.keys()].filter((key) => key.includes(`${oid}.`));
  return { storage, open, keep, marks };
}

test("a file counts only once the store has its content", async () => {
  const faults: (MemoryFault | undefined)[] = ["dropped"];
  const { open, keep, marks } = await scene((key) => (key.endsWith(oid) ? faults.shift() : undefined));
  await expect(keep()).rejects.toMatchObject({ code: "store_unavailable" });
  expect(marks()).toEqual([]);
  expect(await (await open(false)).find(oid, neverAborted)).toBeUndefined();
  await keep();
  expect(await (await open(false)).find(oid, neverAborted)).toMatchObject({ sizeBytes: content.length });
});

test("an upload that a crash interrupted at its end is completed by the next client that wants to upload the file", async () => {
  const faults: (MemoryFault | undefined)[] = ["dropped"];
  const { open, keep, marks } = await scene((key) => (key.includes(`${oid}.`) ? faults.shift() : undefined));
  await expect(keep()).rejects.toMatchObject({ code: "store_unavailable" });
  expect(await (await open(false)).find(oid, neverAborted)).toBeDefined();
  expect(marks()).toEqual([]);
  expect(await (await open(true)).find(oid, neverAborted)).toBeDefined();
  expect(marks()).toHaveLength(1);
});

test.each<[StoreHealth["state"], string]>([
  ["unproven", "store_unavailable"],
  ["read_only", "store_refuses_writes"],
])("a store that is %s lets clients read, and answers uploads with %s", async (state, code) => {
  const { storage, open } = await scene();
  storage.setHealth({ state, message: "" });
  await expect(open(true)).rejects.toMatchObject({ code });
  expect(await (await open(false)).find(oid, neverAborted)).toBeUndefined();
});
