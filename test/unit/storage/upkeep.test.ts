import { readFile } from "node:fs/promises";
import { beforeEach, expect, test } from "vitest";
import { neverAborted } from "../../../src/base/index.ts";
import { emptyRefTable, type LocalPack } from "../../../src/refs/index.ts";
import type { Generation, RepositoryStorage } from "../../../src/storage/index.ts";
import { artifactsOf } from "../../../src/storage/records/generation.ts";
import { tempDir } from "../../support/base/temp-dir.ts";
import { MemoryObjectStore } from "../../support/storage/memory-object-store.ts";
import { localPack, provenStorage, push, refsOf } from "../../support/storage/scratch-storage.ts";

const hour = 3_600_000;
let nowMs: number;
let store: MemoryObjectStore;
let storage: RepositoryStorage;
let dir: Awaited<ReturnType<typeof tempDir>>;

beforeEach(async () => {
  nowMs = 100 * 24 * hour;
  store = new MemoryObjectStore({ now: () => nowMs });
  storage = provenStorage(store);
  dir = await tempDir();
  return async () => {
    await storage[Symbol.asyncDispose]();
    await dir[Symbol.asyncDispose]();
  };
});

const newest = async (path = "a") => (await storage.newest(path, neverAborted)) as Generation;
const create = (path = "a") => storage.create(path, { objectFormat: "sha1", head: "refs/heads/main" }, neverAborted);
const packs = ({ poolId }: Generation) => [...store.objects.keys()].filter((key) => key.startsWith(`pools/${poolId}/p/`)).length;
const markers = ({ poolId }: Generation) => [...store.objects.keys()].filter((key) => key.startsWith(`pools/${poolId}/m/`)).length;
const collect = (generation: Generation, atOnce = false) => storage.collect(generation.poolId, { atOnce }, neverAborted);
let names = 0;
const local = (): Promise<LocalPack> => localPack(dir.path, `pack${names++}`);
const pushPack = async (base: Generation, update: string) => (await push(storage, base, [update], { packs: [await local()] })).generation;

/** A repository with three packs, the first two of which were replaced by one. */
async function compacted(): Promise<Generation> {
  const first = await pushPack(await create(), "main 0 1");
  const second = await pushPack(first, "main 1 2");
  const third = await pushPack(second, "main 2 3");
  const replaced = await storage.replacePacks(
    { base: second, replaced: second.packs, packs: [await local()], prunes: false },
    neverAborted,
  );
  expect(replaced?.packs).toHaveLength(2);
  expect(replaced?.packs[1]).toEqual(third.packs[2]);
  expect(replaced?.lastDrop).toBe(replaced?.n);
  return replaced as Generation;
}

test("replaced packs stay for slow readers, then go once no push can name them again", async () => {
  const generation = await compacted();
  expect(packs(generation)).toBe(8);
  expect(await collect(generation)).toMatchObject({ deleted: 0, heldBack: 0 });
  nowMs += 25 * hour;
  // Now the epoch rises once a day: after two rises, no push that began before them can be committed.
  expect(await collect(generation)).toMatchObject({ deleted: 0, heldBack: 4 });
  expect(await collect(generation)).toMatchObject({ deleted: 0, heldBack: 4 });
  expect((await newest()).gcEpoch).toBe(1);
  nowMs += 25 * hour;
  await collect(generation);
  expect(await collect(generation)).toMatchObject({ deleted: 4, heldBack: 0 });
  expect(packs(generation)).toBe(4);
  expect(await refsOf(storage, await newest())).toEqual(["main 3"]);
});

test("garbage goes at once when asked for, but never what a reader of the last day may use", async () => {
  const generation = await compacted();
  expect(await collect(generation, true)).toMatchObject({ deleted: 0 });
  nowMs += 25 * hour;
  expect(await collect(generation, true)).toMatchObject({ deleted: 4, heldBack: 0 });
  // A push that uploaded before is too late now.
  await expect(pushPack(generation, "main 3 4")).rejects.toMatchObject({ code: "conflict" });
  await pushPack(await newest(), "main 3 4");
});

test("a replacement gives way to another one, and a prune to any change of a ref", async () => {
  const base = await pushPack(await pushPack(await create(), "main 0 1"), "main 1 2");
  const replacement = async (prunes: boolean) => ({ base, replaced: base.packs, packs: [await local()], prunes });
  await push(storage, base, ["dev 0 1"]);
  expect(await storage.replacePacks(await replacement(true), neverAborted)).toBeUndefined();
  const won = await storage.replacePacks(await replacement(false), neverAborted);
  expect(won).toMatchObject({ pruneEpoch: 0, change: { kind: "compact" } });
  expect(await storage.replacePacks(await replacement(false), neverAborted)).toBeUndefined();
  const pruned = { base: won as Generation, replaced: won?.packs ?? [], packs: [await local()], prunes: true };
  expect(await storage.replacePacks(pruned, neverAborted)).toMatchObject({ pruneEpoch: 1, change: { kind: "prune" } });
});

test("a fork costs two markers and a record, whatever the size of its source, and outlives it", async () => {
  const source = await compacted();
  store.requests.splice(0);
  const fork = await storage.fork({ path: "b", source }, neverAborted);
  const written = store.requests.filter(({ op }) => op === "put" || op === "create");
  expect(written.map(({ op }) => op)).toEqual(["put", "put", "create"]);
  expect(store.requests.length).toBeLessThanOrEqual(6 + artifactsOf(source).length);
  expect(fork).toMatchObject({ poolId: source.poolId, packs: source.packs, ancestors: [source.repoId] });
  await pushPack(fork, "only-in-fork 0 5");
  expect(await refsOf(storage, await newest())).toEqual(["main 3"]);
  await storage.remove("a", neverAborted);
  nowMs += 50 * hour;
  await collect(source, true);
  for (const { pack } of (await newest("b")).packs) expect(store.objects.has(`pools/${source.poolId}/p/${pack.name}`)).toBe(true);
  expect(markers(source)).toBe(1);
  await storage.remove("b", neverAborted);
  nowMs += 50 * hour;
  await collect(source, true);
  expect([packs(source), markers(source)]).toEqual([0, 0]);
});

test("a fork may have refs and packs of its own, and must start from what the source still has", async () => {
  const old = await pushPack(await create(), "main 0 1");
  const second = await pushPack(old, "main 1 2");
  await storage.replacePacks({ base: second, replaced: second.packs, packs: [await local()], prunes: false }, neverAborted);
  await expect(storage.fork({ path: "b", source: old }, neverAborted)).rejects.toMatchObject({ code: "conflict" });
  const own = { refs: emptyRefTable("sha1"), packs: [await local()] };
  const fork = await storage.fork({ path: "b", source: { ...old, packs: [] }, ...own }, neverAborted);
  expect(fork.packs[0]?.pack.name).toMatch(new RegExp(`^${fork.repoId}\\.0\\.`));
  expect(await refsOf(storage, fork)).toEqual([]);
});

test("a fork that fails leaves no marker, for which collections would wait", async () => {
  const source = await pushPack(await create(), "main 0 1");
  await storage.replacePacks({ base: source, replaced: source.packs, packs: [await local()], prunes: false }, neverAborted);
  await expect(storage.fork({ path: "b", source }, neverAborted)).rejects.toMatchObject({ code: "conflict" });
  expect(markers(source)).toBe(1);
});

test("garbage goes at once also where the store dates objects a moment ahead of what the node reckons", async () => {
  const generation = await compacted();
  nowMs += 25 * hour;
  const ahead: MemoryObjectStore = new MemoryObjectStore({ now: () => nowMs + (ahead.requests.length > 1 ? 900 : 0) }, store.objects);
  await using other = provenStorage(ahead, { writer: "node-b" });
  expect(await other.collect(generation.poolId, { atOnce: true }, neverAborted)).toMatchObject({ deleted: 4, heldBack: 0 });
});

test("a repository that was begun and never written is given up after an hour, and its marker goes", async () => {
  const base = await create();
  const marker = `pools/${base.poolId}/m/${"e".repeat(32)}.1.p.later`;
  store.objects.set(marker, { bytes: new Uint8Array(), lastModifiedMs: nowMs });
  await collect(base);
  expect(store.objects.has(marker)).toBe(true);
  nowMs += 2 * hour;
  await collect(base);
  expect(store.objects.has(marker)).toBe(false);
  expect(await newest("later")).toBeUndefined();
  // The slot is taken, so that a late write of the paused creator is refused; the name can be used.
  expect(await create("later")).toMatchObject({ n: 2 });
});

test("an earlier generation is restored without a copy while its objects are there", async () => {
  const first = await pushPack(await create(), "main 0 1");
  const forced = await pushPack(first, "main 1 2");
  const copies = () => Promise.reject(new Error("nothing to copy"));
  const { generation: restored } = await storage.restore({ path: "a", earlier: first, copies }, neverAborted);
  expect(restored).toMatchObject({ n: 4, packs: forced.packs, change: { kind: "restore" } });
  expect(await refsOf(storage, restored)).toEqual(["main 1"]);
});

test("packs that a prune dropped, or that a removed repository had, come back under new names", async () => {
  const first = await pushPack(await create(), "main 0 1");
  const pruned = { base: first, replaced: first.packs, packs: [await local()], prunes: true };
  await storage.replacePacks(pruned, neverAborted);
  const copies = async (wanted: Generation["packs"]) => {
    expect(wanted).toEqual(first.packs);
    const file = `${dir.path}/copy${names++}`;
    await storage.fetchArtifact(first, first.packs[0]?.pack as Generation["refTables"][number], file, neverAborted);
    expect(await readFile(file, "utf8")).toMatch(/^pack /);
    return [await local()];
  };
  const { generation: restored } = await storage.restore({ path: "a", earlier: first, copies }, neverAborted);
  expect(restored.packs).toHaveLength(2);
  await storage.remove("a", neverAborted);
  const { generation: anew } = await storage.restore({ path: "a", earlier: first, copies }, neverAborted);
  expect(anew.repoId).not.toBe(first.repoId);
  expect(await refsOf(storage, anew)).toEqual(["main 1"]);
});

test("an earlier generation is not restored into a new repository with another object format, which could then not be read", async () => {
  const first = await pushPack(await create(), "main 0 1");
  await storage.remove("a", neverAborted);
  await storage.create("a", { objectFormat: "sha256", head: "refs/heads/main" }, neverAborted);
  const restore = async () =>
    (await storage.restore({ path: "a", earlier: first, copies: async () => [await local()] }, neverAborted)).generation;
  await expect(restore()).rejects.toMatchObject({ code: "failed_precondition", message: expect.stringContaining("remove it first") });
  expect(await refsOf(storage, await newest())).toEqual([]);
  await storage.remove("a", neverAborted);
  expect(await refsOf(storage, await restore())).toEqual(["main 1"]);
});

test("the history names who changed which ref, newest first", async () => {
  const base = await create();
  const { generation } = await push(storage, base, ["main 0 1", "dev 0 1"], { actor: "ada" });
  await push(storage, generation, ["main 1 2", "dev 1 0"], { actor: "grace" });
  const history = await storage.history("a", { limit: 2 }, neverAborted);
  expect(history.map(({ generation: { n, change } }) => [n, change?.kind, change?.actor])).toEqual([
    [3, "push", "grace"],
    [2, "push", "ada"],
  ]);
  const brief = history[0]?.changes?.map(({ name, before, after }) => [name, before?.oid[0], after?.oid[0]]);
  expect(brief).toEqual([
    ["refs/heads/dev", "1", undefined],
    ["refs/heads/main", "1", "2"],
  ]);
  expect(await storage.history("a", { from: 1, limit: 5 }, neverAborted)).toHaveLength(1);
});

test("a repository with an end is removed after it, unless somebody has moved the end", async () => {
  const base = await storage.create("a", { objectFormat: "sha1", head: "refs/heads/main", expiresAtMs: nowMs + hour }, neverAborted);
  expect(base.expiresAtMs).toBe(nowMs + hour);
  expect(await storage.removeExpired("a", neverAborted)).toBeUndefined();
  await storage.setExpiry("a", nowMs + 3 * hour, neverAborted);
  nowMs += 2 * hour;
  expect(await storage.removeExpired("a", neverAborted)).toBeUndefined();
  nowMs += 2 * hour;
  expect(await storage.removeExpired("a", neverAborted)).toMatchObject({ state: "deleted", change: { kind: "expire" } });
  expect(await newest()).toBeUndefined();
});

test("an operator's settings stay through pushes and other settings, and count again from nothing in a new repository", async () => {
  await storage.create("a", { objectFormat: "sha1", head: "refs/heads/main" }, neverAborted);
  const first = await storage.changeSettings("a", { replicas: 3 }, neverAborted);
  expect(first).toMatchObject({ n: 2, settings: { replicas: 3, placement: "" }, change: { kind: "set placement" } });
  await storage.setHead("a", "refs/heads/dev", neverAborted);
  const second = await storage.changeSettings("a", { placement: "only eu" }, neverAborted);
  expect(second.settings).toEqual({ replicas: 3, placement: "only eu" });
  const last = await newest();
  expect((await storage.changeSettings("a", { replicas: 3 }, neverAborted)).n).toBe(last?.n);
  await storage.remove("a", neverAborted);
  await expect(storage.changeSettings("a", { replicas: 1 }, neverAborted)).rejects.toMatchObject({ code: "repository_not_found" });
  await storage.create("a", { objectFormat: "sha1", head: "refs/heads/main" }, neverAborted);
  expect((await newest())?.settings).toEqual({ replicas: 0, placement: "" });
});
