import { expect, test } from "vitest";
import { neverAborted } from "../../../src/base/index.ts";
import type { RepositoryStorage } from "../../../src/storage/index.ts";
import { MemoryObjectStore } from "../../support/storage/memory-object-store.ts";
import { provenStorage, push, refsOf } from "../../support/storage/scratch-storage.ts";

const settings = { objectFormat: "sha1", head: "refs/heads/main" } as const;
const addSymbolicRef = (storage: RepositoryStorage) => storage.setSymbolicRef("a", "refs/heads/master", "refs/heads/main", neverAborted);
const refusal = (needed: number, pinned: number) => ({
  code: "failed_precondition",
  message: expect.stringContaining(`needs record format ${needed}, but storage.max_record_format is ${pinned}`),
});

test("a node pinned to format 1 writes records that a reader of format 1 accepts", async () => {
  const store = new MemoryObjectStore();
  await using pinned = provenStorage(store, { maxRecordFormat: 1 });
  await using older = provenStorage(store, { recordFormat: 1 });
  const { generation } = await push(pinned, await pinned.create("a", { ...settings, headChosen: true }, neverAborted), ["main 0 1"]);
  expect(await older.newest("a", neverAborted)).toMatchObject({ format: 1, digest: generation.digest });
});

test("a feature that needs a newer format fails with the name of the key, and writes nothing", async () => {
  const store = new MemoryObjectStore();
  await using first = provenStorage(store, { maxRecordFormat: 1 });
  await using second = provenStorage(store, { maxRecordFormat: 2 });
  const expiring = { ...settings, expiresAtMs: 4_000_000_000_000 };
  await expect(first.create("a", expiring, neverAborted)).rejects.toMatchObject(refusal(2, 1));
  expect(await first.newest("a", neverAborted)).toBeUndefined();
  const created = await second.create("a", expiring, neverAborted);
  await expect(addSymbolicRef(second)).rejects.toMatchObject(refusal(4, 2));
  expect(await second.newest("a", neverAborted)).toMatchObject({ n: created.n, format: 2 });
});

test("a pinned node still serves a repository that already has a newer format", async () => {
  const store = new MemoryObjectStore();
  await using unpinned = provenStorage(store);
  await using pinned = provenStorage(store, { maxRecordFormat: 1 });
  await unpinned.create("a", settings, neverAborted);
  const { generation } = await push(pinned, await addSymbolicRef(unpinned), ["main 0 1"]);
  expect(await refsOf(pinned, generation)).toEqual(["main 1", "master 1"]);
});
