import { expect, test } from "vitest";
import { neverAborted } from "../../../src/base/index.ts";
import { attachmentKey, lfsObjectKey } from "../../../src/storage/index.ts";
import { MemoryObjectStore } from "../../support/storage/memory-object-store.ts";
import { provenStorage } from "../../support/storage/scratch-storage.ts";

const path = "a.git";

/** Stores one object for a repository, recreates the repository, and restores its first generation. */
async function restoreAfter(keyOf: (repository: { poolId: string; repoId: string }) => string) {
  const store = new MemoryObjectStore();
  const storage = provenStorage(store);
  const create = () => storage.create(path, { objectFormat: "sha1", head: "refs/heads/main" }, neverAborted);
  const earlier = await create();
  await store.put(keyOf(earlier), new Uint8Array(), neverAborted);
  await storage.remove(path, neverAborted);
  await create();
  return (await storage.restore({ path, earlier, copies: async () => [] }, neverAborted)).generation;
}

test("an attachment does not keep a recreated repository from being restored, as an LFS object does", async () => {
  expect(await restoreAfter((repository) => attachmentKey(repository, "hook-index"))).toMatchObject({ change: { kind: "restore" } });
  await expect(restoreAfter((repository) => lfsObjectKey(repository, "a".repeat(64)))).rejects.toThrow("cannot take in the old one");
});
