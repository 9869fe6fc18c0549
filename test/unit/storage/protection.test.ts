import { expect, test, vi } from "vitest";
import { CodedError, neverAborted } from "../../../src/base/index.ts";
import { silentLogger } from "../../../src/observability/index.ts";
import type { Generation, RepositoryStorage } from "../../../src/storage/index.ts";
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

const pinned = { replicas: 2, placement: "zone-a" };

function protect(storage: RepositoryStorage, ...branches: string[]): Promise<Generation> {
  return storage.setProtection(path, { protect: branches.map((branch) => `refs/heads/${branch}`), unprotect: [] }, neverAborted);
}

async function rulesAfterRestore(storage: RepositoryStorage, earlier: Generation, names?: string[]) {
  const { protectedBranches, settings } = (await storage.restore({ path, earlier, names, copies }, neverAborted)).generation;
  return { patterns: protectedBranches.map((pattern) => pattern.slice(11)), settings };
}

test.each([[undefined], [["dev"]]])("patterns and placement survive any number of removals and restores of %s", async (names) => {
  const { first, base } = await scene();
  await protect(first, "main");
  await first.changeSettings(path, pinned, neverAborted);
  for (let i = 0; i < 2; i++) {
    await first.remove(path, neverAborted);
    expect(await rulesAfterRestore(first, base, names)).toEqual({ patterns: ["main"], settings: pinned });
  }
});

test("a restore into a recreated repository adds the restored patterns, and the placement that is not set", async () => {
  const { first } = await scene();
  await protect(first, "main");
  const earlier = await first.changeSettings(path, pinned, neverAborted);
  await first.remove(path, neverAborted);
  const created = await first.create(path, { objectFormat: "sha1", head: "refs/heads/main" }, neverAborted);
  expect(created.settings).toEqual({ replicas: 0, placement: "" });
  await protect(first, "dev");
  await first.changeSettings(path, { replicas: 3 }, neverAborted);
  expect(await rulesAfterRestore(first, earlier)).toEqual({ patterns: ["dev", "main"], settings: { ...pinned, replicas: 3 } });
});

test("within one repository, a restore brings back a pattern but not a placement", async () => {
  const { first } = await scene();
  await protect(first, "main");
  const earlier = await first.changeSettings(path, pinned, neverAborted);
  await first.setProtection(path, { protect: [], unprotect: protectMain.protect }, neverAborted);
  const { settings } = await first.changeSettings(path, { replicas: 0, placement: "" }, neverAborted);
  expect((await first.previewRestore({ path, earlier }, neverAborted)).addedProtection).toEqual(protectMain.protect);
  expect(await rulesAfterRestore(first, earlier)).toEqual({ patterns: ["main"], settings });
});

test("a restore that would need too many patterns is refused, also in a preview", async () => {
  const { first } = await scene();
  const earlier = await protect(first, ...Array.from({ length: 100 }, (_, i) => `b${i}`));
  await first.setProtection(path, { protect: protectMain.protect, unprotect: ["refs/heads/b0"] }, neverAborted);
  await expect(first.previewRestore({ path, earlier }, neverAborted)).rejects.toMatchObject({ code: "limit_exceeded" });
  await expect(rulesAfterRestore(first, earlier)).rejects.toThrow("--unprotect");
});

function damageNewest(store: MemoryObjectStore, damage: (bytes: Uint8Array) => Uint8Array): void {
  let n = 1;
  const key = (at: number) => slotKey(encodeRepositoryPath(path), at);
  while (store.objects.has(key(n + 1))) n++;
  store.objects.set(key(n), { bytes: damage(store.objects.get(key(n))?.bytes as Uint8Array), lastModifiedMs: 0 });
}

test.each([
  ["protection", (storage: RepositoryStorage) => protect(storage, "main"), { patterns: ["main"] }],
  ["placement", (storage: RepositoryStorage) => storage.changeSettings(path, pinned, neverAborted), { settings: pinned }],
])("a new %s survives the destruction of the newest record", async (_, change, kept) => {
  const { store, first, base } = await scene();
  await change(first);
  damageNewest(store, () => Buffer.from("garbage"));
  expect(await rulesAfterRestore(provenStorage(store), base)).toMatchObject(kept);
});

test.each([false, true])("patterns that only a damaged record has are kept if they are legible (removed first: %s)", async (removes) => {
  const { store, base } = await scene();
  const long = "x".repeat(200);
  await protect(provenStorage(store, { maxRecordFormat: 6 }), "main", long);
  damageNewest(store, (bytes) => bytes.with(10, (bytes[10] as number) ^ 1));
  const cold = provenStorage(store);
  if (removes) await cold.remove(path, neverAborted);
  expect((await rulesAfterRestore(cold, base)).patterns).toEqual(["main", long]);
});

test("a failure to repeat a new protection is logged, and the same command then repeats it, once", async () => {
  const { store, base } = await scene();
  const repeatKey = slotKey(encodeRepositoryPath(path), base.n + 2);
  const intercept = (op: string, key: string) => {
    if (op === "create" && key === repeatKey) throw new CodedError("store_unavailable", "the store is down");
    return undefined;
  };
  const warn = vi.fn();
  await protect(provenStorage(new MemoryObjectStore({ intercept }, store.objects), {}, { logger: { ...silentLogger, warn } }), "main");
  expect(warn.mock.calls).toMatchObject([[expect.stringContaining("only one record"), { relativePath: path }]]);
  const storage = provenStorage(store);
  for (let i = 0; i < 2; i++) await protect(storage, "main");
  expect(await storage.newest(path, neverAborted)).toMatchObject({ n: base.n + 2, change: { kind: "lease" } });
});
