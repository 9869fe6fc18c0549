import { expect, test } from "vitest";
import { neverAborted } from "../../../src/base/index.ts";
import { decodeGeneration } from "../../../src/storage/records/generation-codec.ts";
import { encodeRepositoryPath, slotKey } from "../../../src/storage/records/keys.ts";
import { MemoryObjectStore } from "../../support/storage/memory-object-store.ts";
import { provenStorage, push, refsOf } from "../../support/storage/scratch-storage.ts";

const path = "a.git";
const protectMain = { protect: ["refs/heads/main"], unprotect: [] };
const copies = async () => [];

async function scene() {
  const store = new MemoryObjectStore();
  const [first, second] = [provenStorage(store), provenStorage(store, { writer: "node-b" })];
  const created = await first.create(path, { objectFormat: "sha1", head: "refs/heads/main" }, neverAborted);
  const { generation: base } = await push(first, created, ["main 0 2", "dev 0 2"]);
  return { store, first, second, base };
}

test("a force-push that began before the protection, on another node, is refused", async () => {
  const { first, second, base } = await scene();
  await second.setProtection(path, protectMain, neverAborted);
  const { results, generation } = await push(first, base, ["main 2 1", "dev 2 1"], { isFastForward: async () => false });
  expect(results.map(({ status }) => status)).toEqual(["rejected", "ok"]);
  expect(await refsOf(first, generation)).toEqual(["dev 1", "main 2"]);
});

test("a force-push that began before the protection was removed is accepted", async () => {
  const { first, second } = await scene();
  const base = await first.setProtection(path, protectMain, neverAborted);
  await second.setProtection(path, { protect: [], unprotect: protectMain.protect }, neverAborted);
  expect((await push(first, base, ["main 2 1"])).results).toMatchObject([{ status: "ok" }]);
});

test("the history is walked once for an update of a protected branch, also after a lost race, and not for other branches", async () => {
  const { first, second } = await scene();
  const base = await first.setProtection(path, protectMain, neverAborted);
  await push(second, base, ["other 0 1"]);
  const walked: string[] = [];
  const { results } = await push(first, base, ["main 2 3", "dev 2 3"], { isFastForward: async ({ ref }) => walked.push(ref) > 0 });
  expect(results).toMatchObject([{ status: "ok" }, { status: "ok" }]);
  expect(walked).toEqual(["refs/heads/main"]);
});

test("an earlier version cannot open a protected repository, and others stay in the earlier format", async () => {
  const { store, first, base } = await scene();
  const { n } = await first.setProtection(path, protectMain, neverAborted);
  const bytes = store.objects.get(slotKey(encodeRepositoryPath(path), n))?.bytes ?? new Uint8Array();
  expect(base.format).toBe(5);
  expect(decodeGeneration(bytes, { n, path }).protectedBranches).toEqual(protectMain.protect);
  expect(() => decodeGeneration(bytes, { n, path }, 5)).toThrow("upgrade this node");
});

test("protection is refused while a member or a rollback needs an earlier format", async () => {
  const { store } = await scene();
  const besideOlder = provenStorage(store, {}, { sharedRecordFormat: () => 5 });
  await expect(besideOlder.setProtection(path, protectMain, neverAborted)).rejects.toThrow("older version");
  await expect(provenStorage(store, { maxRecordFormat: 5 }).setProtection(path, protectMain, neverAborted)).rejects.toThrow(
    "max_record_format",
  );
});

test("a restore of an unprotected generation keeps the protection, also after a removal; a new repository has none", async () => {
  const { first, base } = await scene();
  await first.setProtection(path, protectMain, neverAborted);
  expect((await first.restore({ path, earlier: base, copies }, neverAborted)).generation.protectedBranches).toEqual(protectMain.protect);
  await first.remove(path, neverAborted);
  expect((await first.restore({ path, earlier: base, copies }, neverAborted)).generation.protectedBranches).toEqual(protectMain.protect);
  await first.remove(path, neverAborted);
  expect((await first.create(path, { objectFormat: "sha1", head: "refs/heads/main" }, neverAborted)).protectedBranches).toEqual([]);
});
