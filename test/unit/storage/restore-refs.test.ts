import { expect, test } from "vitest";
import { neverAborted } from "../../../src/base/index.ts";
import type { Generation, RestorePlan } from "../../../src/storage/index.ts";
import type { RestoreRequest } from "../../../src/storage/lifecycle/restore.ts";
import { artifactKey, encodeRepositoryPath, slotKey } from "../../../src/storage/records/keys.ts";
import { tempDir } from "../../support/base/temp-dir.ts";
import { MemoryObjectStore } from "../../support/storage/memory-object-store.ts";
import { localPack, oid, provenStorage, push, refsOf } from "../../support/storage/scratch-storage.ts";

const path = "a.git";
const head = (name: string) => `refs/heads/${name}`;

/** `earlier` has the branches of `first`. */
async function scene(first: readonly string[], then: readonly string[] = []) {
  const store = new MemoryObjectStore();
  const [storage, other] = [provenStorage(store), provenStorage(store, { writer: "node-b" })];
  const newest = async () => (await other.newest(path, neverAborted)) as Generation;
  await storage.create(path, { objectFormat: "sha1", head: head("main") }, neverAborted);
  const pushNow = async (updates: readonly string[]) => (await push(other, await newest(), updates)).generation;
  const earlier = await pushNow(first);
  if (then.length > 0) await pushNow(then);
  const request = (more: Partial<RestoreRequest>) => ({ path, earlier, copies: async () => [], ...more });
  return {
    ...{ store, storage, earlier, newest, pushNow },
    refs: async () => await refsOf(other, await newest()),
    alias: (name: string, target?: string) => other.setSymbolicRef(path, head(name), target && head(target), neverAborted),
    preview: (more: Partial<RestoreRequest> = {}) => storage.previewRestore(request(more), neverAborted),
    restore: (more: Partial<RestoreRequest> = {}) => storage.restore(request(more), neverAborted),
  };
}

function lines({ refs }: RestorePlan): string[] {
  const value = (of: RestorePlan["refs"][number]["after"]) => of?.oid?.[0] ?? of?.target?.slice(11) ?? "-";
  return refs.map(({ name, before, after }) => `${name.replace("refs/heads/", "")} ${value(before)} ${value(after)}`);
}

test("a preview writes nothing, and lists deletions first; the restore then reports the same", async () => {
  const { store, storage, preview, restore, alias } = await scene(["a 0 1", "main 0 1", "same 0 1"], ["a 1 0", "main 1 2", "z 0 3"]);
  await alias("master", "main");
  await storage.setHead(path, head("z"), neverAborted);
  const stored = store.objects.size;
  const plan = await preview();
  expect(lines(plan)).toEqual(["master main -", "z 3 -", "HEAD z main", "main 2 1", "a - 1"]);
  expect(plan).toMatchObject({ counts: { deleted: 2, moved: 2, created: 1 }, createsRepository: false, isPastDamage: false });
  expect(store.objects.size).toBe(stored);
  expect((await restore({ confirmed: plan.digest })).plan).toEqual(plan);
});

test("named refs are moved, created and deleted, and the others stay", async () => {
  const { restore, refs } = await scene(["a 0 1", "b 0 1", "main 0 1"], ["a 1 0", "b 1 2", "main 1 2", "new 0 3", "newer 0 3"]);
  const { plan } = await restore({ names: ["main", "heads/a", head("new"), head("main")] });
  expect(lines(plan)).toEqual(["new 3 -", "main 2 1", "a - 1"]);
  expect(await refs()).toEqual(["a 1", "b 2", "main 1", "newer 3"]);
});

test("an unknown or ambiguous name, and a directory/file conflict, change nothing", async () => {
  const { storage, restore, refs, newest } = await scene(["a 0 1", "b/c 0 1", "v1 0 1"], ["a 1 0", "b/c 1 0", "a/b 0 2", "b 0 2"]);
  await push(storage, await newest(), [], { updates: [{ ref: "refs/tags/v1", oldOid: oid("0"), newOid: oid("2") }] });
  const { n } = await newest();
  await expect(restore({ names: ["a/b", "nope"] })).rejects.toMatchObject({ code: "not_found" });
  await expect(restore({ names: ["v1"] })).rejects.toThrow("name refs/tags/v1 or refs/heads/v1");
  await expect(restore({ names: ["HEAD"] })).rejects.toMatchObject({ code: "invalid_argument" });
  await expect(restore({ names: ["a"] })).rejects.toThrow("while refs/heads/a/b stays");
  await expect(restore({ names: ["b/c"] })).rejects.toThrow("while refs/heads/b stays");
  expect((await newest()).n).toBe(n);
  await restore({ names: ["a", "a/b"] });
  expect((await refs()).slice(0, 3)).toEqual(["a 1", "b 2", "v1 1"]);
});

test("an unchanged alias stands for its target; one that was added or removed is restored itself", async () => {
  const { restore, refs, alias, pushNow, earlier: withoutAlias, newest } = await scene(["main 0 1"]);
  const earlier = await alias("master", "main");
  await pushNow(["main 1 2"]);
  expect(lines((await restore({ earlier, names: ["master"] })).plan)).toEqual(["main 2 1"]);
  await pushNow(["main 1 3"]);
  await restore({ earlier: withoutAlias, names: ["master"] });
  expect(await refs()).toEqual(["main 3"]);
  await restore({ earlier, names: ["master"] });
  expect(await refs()).toEqual(["main 3", "master 3"]);

  await alias("master");
  await pushNow(["master 0 3"]);
  await alias("main", "master");
  await expect(restore({ earlier, names: ["master"] })).rejects.toThrow("while refs/heads/main stays");
  await restore({ earlier, names: ["master", "main"] });
  expect(await newest()).toMatchObject({ head: head("main"), symbolicRefs: earlier.symbolicRefs });
});

test("a removed repository returns with only the named refs, and a HEAD that names one", async () => {
  const { storage, restore, refs } = await scene(["dev 0 2", "main 0 1"]);
  await storage.remove(path, neverAborted);
  const { generation, plan } = await restore({ names: ["dev"] });
  expect([generation.head, plan.createsRepository, await refs()]).toEqual([head("dev"), true, ["dev 2"]]);
});

/** Runs `rival` just before the next record is written. */
function beforeNextRecord(store: MemoryObjectStore, rival: () => Promise<unknown>): void {
  const create = store.createIfAbsent.bind(store);
  store.createIfAbsent = async (...args) => {
    store.createIfAbsent = create;
    await rival();
    return await create(...args);
  };
}

test("a push that wins the race is kept by a restore of other refs, and listed by an unconfirmed whole one", async () => {
  const { store, restore, preview, refs, pushNow } = await scene(["main 0 1"], ["main 1 2"]);
  const { digest } = await preview({ names: ["main"] });
  beforeNextRecord(store, () => pushNow(["late 0 3"]));
  await restore({ names: ["main"], confirmed: digest });
  expect(await refs()).toEqual(["late 3", "main 1"]);
  beforeNextRecord(store, () => pushNow(["later 0 4"]));
  expect(lines((await restore()).plan)).toEqual(["late 3 -", "later 4 -"]);
});

test.each([[undefined], [["main"]]])("a confirmed restore of %s fails if a push has changed what it would do", async (names) => {
  const { store, restore, preview, refs, pushNow } = await scene(["main 0 1"], ["main 1 2"]);
  const { digest: confirmed } = await preview({ names });
  beforeNextRecord(store, () => pushNow(["main 2 3"]));
  for (let i = 0; i < 2; i++) await expect(restore({ names, confirmed })).rejects.toMatchObject({ code: "conflict" });
  expect(await refs()).toEqual(["main 3"]);
});

test("a long list is cut for each kind, and its digest covers the rest", async () => {
  const many = Array.from({ length: 2000 }, (_, i) => `b${1000 + i} 0 1`);
  const { preview, restore, pushNow, refs } = await scene(["main 0 1"], [...many, "main 1 2"]);
  const plan = await preview();
  expect([plan.counts.deleted, plan.refs.length, lines(plan).at(-1)]).toEqual([2000, 501, "main 2 1"]);
  await pushNow(["b2999 1 2"]);
  await expect(restore({ confirmed: plan.digest })).rejects.toMatchObject({ code: "conflict" });
  await restore({ names: ["main", "b1000"] });
  expect(await refs()).toHaveLength(2000);
});

test("past a damaged newest record, only all refs can be restored, and the preview says that it may be incomplete", async () => {
  const { store, earlier, pushNow } = await scene(["main 0 1"], ["dev 0 2"]);
  const { n } = await pushNow(["main 1 2"]);
  store.objects.set(slotKey(encodeRepositoryPath(path), n), { bytes: Buffer.from("damaged"), lastModifiedMs: 0 });
  const cold = provenStorage(store);
  const plan = await cold.previewRestore({ path, earlier }, neverAborted);
  expect([plan.isPastDamage, lines(plan)]).toEqual([true, ["dev 2 -"]]);
  const named = cold.restore({ path, earlier, names: ["main"], copies: async () => [] }, neverAborted);
  await expect(named).rejects.toThrow("restore all refs");
});

test("the history lists a move among many creations, and says when it omits a deletion", async () => {
  const many = (values: string) => Array.from({ length: 150 }, (_, i) => `b${i} ${values}`);
  const { storage, pushNow } = await scene(["main 0 1"], [...many("0 1"), "main 1 2"]);
  await pushNow(many("1 0"));
  const [deletions, creations] = await storage.history(path, { limit: 2 }, neverAborted);
  expect([creations?.changes?.at(-1)?.name, creations?.omitsLosses, creations?.previous]).toEqual([head("main"), false, 2]);
  expect([deletions?.changes?.length, deletions?.omitsLosses]).toEqual([100, true]);
});

test("the history has nothing to restore for a repository that another has replaced, and reads no refs unless asked", async () => {
  const { storage } = await scene(["main 0 1"], ["main 1 2"]);
  const previous = async (from = 99) => (await storage.history(path, { from, limit: 9 }, neverAborted)).map((entry) => entry.previous);
  await storage.remove(path, neverAborted);
  expect(await previous()).toEqual([3, 2, 1, undefined]);
  await push(storage, await storage.create(path, { objectFormat: "sha1", head: head("main") }, neverAborted), ["main 0 3"]);
  expect(await previous()).toEqual([5, ...Array(5).fill(undefined)]);
  expect(await previous(4)).toEqual(Array(4).fill(undefined));
  const [record] = await storage.history(path, { limit: 1, skipsRefs: true }, neverAborted);
  expect([record?.generation.n, record?.changes]).toEqual([6, undefined]);
});

test("a preview fails if the generation needs a pack that is lost, and single refs are refused beside a lost pack", async () => {
  await using dir = await tempDir();
  const { store, storage, newest, preview } = await scene(["main 0 1"]);
  const { generation: earlier } = await push(storage, await newest(), ["main 1 2"], { packs: [await localPack(dir.path, "a")] });
  store.objects.delete(artifactKey(earlier.poolId, earlier.packs[0]?.pack.name ?? ""));
  await expect(preview({ earlier })).rejects.toMatchObject({ code: "artifact_missing" });
  await expect(preview({ names: ["main"] })).rejects.toThrow("restore all refs");
  expect(lines(await preview())).toEqual(["main 2 1"]);
});
